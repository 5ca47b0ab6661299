package org.hito.project.portfolio.web;

import org.hito.council.decision.ProjectPriorities;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.project.portfolio.SharedSummaries;
import org.hito.project.portfolio.SharedSummary;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page with a project's shared summary. */
@Controller
class SummaryPages {

    private final SharedSummaries summaries;
    private final Initiatives initiatives;
    private final ProjectPriorities priorities;

    SummaryPages(SharedSummaries summaries, Initiatives initiatives, ProjectPriorities priorities) {
        this.summaries = summaries;
        this.initiatives = initiatives;
        this.priorities = priorities;
    }

    @GetMapping("/projects/{id}/summary")
    String summary(@PathVariable String id, Model model) {
        SharedSummary summary = summaries.readable(Ids.of(id, "problem.project-not-found"));
        model.addAttribute("summary", summary);
        model.addAttribute(
                "initiativeName", initiatives.get(summary.initiative()).name());
        model.addAttribute("priorities", priorities.of(summary.id()));
        return "project/summary";
    }
}
