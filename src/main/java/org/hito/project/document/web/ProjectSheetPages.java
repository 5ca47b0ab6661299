package org.hito.project.document.web;

import org.hito.platform.Ids;
import org.hito.project.document.ReadProjectSheet;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page that shows a project sheet: the frozen description of a project that was submitted to a council. */
@Controller
class ProjectSheetPages {

    private final ReadProjectSheet read;

    ProjectSheetPages(ReadProjectSheet read) {
        this.read = read;
    }

    @GetMapping("/projects/{id}/sheets/{number}")
    String sheet(@PathVariable String id, @PathVariable int number, Model model) {
        ReadProjectSheet.Sheet sheet = read.of(Ids.of(id, "problem.project-not-found"), number);
        model.addAttribute("sheet", sheet);
        model.addAttribute("project", sheet.project());
        return "project/sheet";
    }
}
