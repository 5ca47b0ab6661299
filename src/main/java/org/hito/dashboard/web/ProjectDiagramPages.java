package org.hito.dashboard.web;

import org.hito.history.LiveDiagram;
import org.hito.platform.Ids;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;

/** A project's process diagrams, and what was done at each step. */
@Controller
@RequestMapping("/projects/{id}")
class ProjectDiagramPages {

    private final ReadProject read;
    private final ProjectAccess access;
    private final LiveDiagram diagrams;

    ProjectDiagramPages(ReadProject read, ProjectAccess access, LiveDiagram diagrams) {
        this.read = read;
        this.access = access;
        this.diagrams = diagrams;
    }

    @GetMapping({"/diagram", "/diagram/{process}"})
    String diagram(@PathVariable String id, @PathVariable(required = false) @Nullable String process, Model model) {
        Project project = addProject(id, model);
        model.addAttribute("shown", diagrams.show(diagrams.of(project), process));
        return "dashboard/project-diagram";
    }

    /** Renders the panel beside the diagram, or a full page if JavaScript is off. */
    @GetMapping("/diagram/{process}/steps/{element}")
    String step(
            @PathVariable String id,
            @PathVariable String process,
            @PathVariable String element,
            @RequestHeader(name = "HX-Request", required = false) @Nullable String fragment,
            Model model) {
        Project project = addProject(id, model);
        model.addAttribute("back", "/projects/" + project.id() + "/diagram/" + process);
        model.addAttribute("step", diagrams.step(diagrams.of(project), process, element));
        return fragment == null ? "dashboard/step" : "dashboard/step :: panel(step=${step}, level=2)";
    }

    private Project addProject(String id, Model model) {
        Project project = access.visible(Ids.of(id, "problem.project-not-found"));
        model.addAttribute("project", read.view(project));
        model.addAttribute("seesWork", access.seesWork(project));
        return project;
    }
}
