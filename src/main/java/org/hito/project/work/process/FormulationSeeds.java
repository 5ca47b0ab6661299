package org.hito.project.work.process;

import java.math.RoundingMode;
import java.util.List;
import org.hito.platform.Ids;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAnswers;
import org.hito.project.register.Projects;
import org.hito.workflow.task.answer.FormEntries;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What a first formulation starts with: the plan of the project that is repeated, or what a small project had before it grew. */
@Component
class FormulationSeeds {

    private final Projects projects;
    private final ProjectAnswers answers;
    private final FormEntries entries;

    FormulationSeeds(Projects projects, ProjectAnswers answers, FormEntries entries) {
        this.projects = projects;
        this.answers = answers;
        this.entries = entries;
    }

    ObjectNode of(Project project) {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        project.deliverables()
                .forEach(it -> row(data, it)
                        .put("startsOn", it.startsOn().toString())
                        .put("dueOn", it.dueOn().toString()));
        project.contributions()
                .forEach(it -> data.withArrayProperty("contributions")
                        .addObject()
                        .put("contributor", it.contributor())
                        .put("kind", it.kind().name())
                        .put("form", it.form().name())
                        .put("amount", it.amount().setScale(0, RoundingMode.HALF_UP))
                        .put("description", it.description()));
        if (data.isEmpty()) {
            Ids.find(answers.of(project.id()).getOrDefault(ProjectAnswers.REPEATS, ""))
                    .flatMap(it -> projects.all(List.of(it)).stream().findFirst())
                    .ifPresent(earlier -> repeat(earlier, data));
        }
        return data;
    }

    private void repeat(Project earlier, ObjectNode data) {
        earlier.deliverables().forEach(it -> row(data, it));
        entries.newestAbout(earlier.id().toString(), "formulate-project")
                .ifPresent(
                        it -> data.put("objective", it.data().path("objective").asString("")));
    }

    private static ObjectNode row(ObjectNode data, Deliverable it) {
        return data.withArrayProperty("deliverables")
                .addObject()
                .put("deliverable", it.deliverable())
                .put("owner", it.owner());
    }
}
