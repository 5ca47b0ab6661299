package org.hito.history.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.history.LiveDiagram;
import org.hito.history.diagram.Lifecycle;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints for the process tree of an initiative or project, with the active elements. */
@RestController
class ProcessApi {

    /**
     * @param definition the kebab-case id; {@code GET /api/models/{definitionId}} returns the model
     * @param state ACTIVE, SUSPENDED, COMPLETED or CANCELLED
     */
    record ProcessJson(
            String id,
            String definition,
            int version,
            String state,
            List<String> activeElements,
            List<String> finishedElements,
            List<ProcessJson> children) {

        static ProcessJson of(ProcessNode node) {
            return new ProcessJson(
                    node.id(),
                    node.definition(),
                    node.version(),
                    node.state(),
                    node.activeElements(),
                    node.finishedElements(),
                    node.children().stream().map(ProcessJson::of).toList());
        }
    }

    private final InitiativeAccess access;
    private final ProjectAccess projects;
    private final LiveDiagram diagrams;

    ProcessApi(InitiativeAccess access, ProjectAccess projects, LiveDiagram diagrams) {
        this.access = access;
        this.projects = projects;
        this.diagrams = diagrams;
    }

    @GetMapping("/api/initiatives/{id}/processes")
    @Operation(summary = "Read the process tree of an initiative")
    ProcessJson processes(@PathVariable String id) {
        return tree(diagrams.of(access.visible(Ids.ofInitiative(id))));
    }

    @GetMapping("/api/projects/{id}/processes")
    @Operation(summary = "Read the process tree of a project")
    ProcessJson ofProject(@PathVariable String id) {
        return tree(diagrams.of(projects.visible(Ids.of(id, "problem.project-not-found"))));
    }

    private ProcessJson tree(Lifecycle lifecycle) {
        return ProcessJson.of(diagrams.root(lifecycle));
    }
}
