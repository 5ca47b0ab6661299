package org.hito.assessment.web;

import java.util.UUID;
import org.hito.assessment.answer.AddGapTodo;
import org.hito.assessment.answer.Assessor;
import org.hito.assessment.answer.InitiativeAssessment;
import org.hito.command.Commands;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.workflow.teamwork.AddTodo;
import org.hito.workflow.teamwork.Colleagues;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** Shows the assessments of an initiative. */
@Controller
@RequestMapping("/initiatives/{id}/assessments")
class AssessmentPages {

    private static final int EVIDENCE_ON_PAGE = 500;

    private final Assessor assessor;
    private final InitiativeFrames frames;
    private final Commands commands;
    private final Colleagues colleagues;
    private final CurrentUser currentUser;

    AssessmentPages(
            Assessor assessor,
            InitiativeFrames frames,
            Commands commands,
            Colleagues colleagues,
            CurrentUser currentUser) {
        this.assessor = assessor;
        this.frames = frames;
        this.commands = commands;
        this.colleagues = colleagues;
        this.currentUser = currentUser;
    }

    @GetMapping
    String all(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("questionnaires", assessor.available(initiative));
        model.addAttribute("initiative", frames.of(initiative));
        return "assessment/assessments";
    }

    @GetMapping("/{scheme}")
    String one(@PathVariable String id, @PathVariable String scheme, Model model) {
        show(assessor.select(id, scheme), 0, model);
        return "assessment/assessment";
    }

    @GetMapping("/{scheme}/items/{item}")
    String item(@PathVariable String id, @PathVariable String scheme, @PathVariable String item, Model model) {
        Assessor.Selection selection = assessor.select(id, scheme).only(item);
        InitiativeAssessment assessment = show(selection, EVIDENCE_ON_PAGE, model);
        model.addAttribute("answer", assessment.items().get(0));
        model.addAttribute("colleagues", colleagues.of(selection.initiative().id()));
        model.addAttribute("assignee", currentUser.person());
        model.addAttribute("due", assessment.asOf().plusDays(AddGapTodo.DAYS_TO_DO));
        return "assessment/item";
    }

    private InitiativeAssessment show(Assessor.Selection selection, int maxEvidence, Model model) {
        InitiativeAssessment assessment = assessor.answer(selection, maxEvidence);
        model.addAttribute("assessment", assessment);
        model.addAttribute("initiative", frames.of(selection.initiative()));
        model.addAttribute(
                "path",
                "/initiatives/%s/assessments/%s"
                        .formatted(selection.initiative().id(), assessment.scheme()));
        model.addAttribute("mayAddTodo", commands.permits(AddTodo.class, selection.initiative()));
        return assessment;
    }
}
