package org.hito.project.proposal.web;

import jakarta.servlet.http.HttpServletRequest;
import java.math.BigDecimal;
import java.util.UUID;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.project.proposal.ProposalForms;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ShortPathLimit;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Asks for a project's amount, and leads to the form that fits it. */
@Controller
class ProposalAmountPages {

    private final Initiatives initiatives;
    private final ProjectAccess access;
    private final ShortPathLimit limit;

    ProposalAmountPages(Initiatives initiatives, ProjectAccess access, ShortPathLimit limit) {
        this.initiatives = initiatives;
        this.access = access;
        this.limit = limit;
    }

    /** @param back the page that the user came from */
    record Question(String about, String back, String amount, boolean invalid, BigDecimal limit) {}

    @TodayOnly
    @GetMapping("/initiatives/{id}/projects/propose")
    String propose(@PathVariable String id, HttpServletRequest request, Model model) {
        Initiative initiative = permitted(Ids.of(id, "problem.initiative-not-found"));
        String path = "/initiatives/" + initiative.id();
        Question question = new Question(initiative.name(), path + "/projects", "", false, limit.amount());
        return ask(question, path + "/small-projects/new", path + "/projects/new", Target.of(request), model);
    }

    @TodayOnly
    @GetMapping("/projects/{id}/repeat")
    String repeat(@PathVariable String id, HttpServletRequest request, Model model) {
        Project earlier = access.atWork(Ids.of(id, "problem.project-not-found"));
        permitted(earlier.initiative());
        String path = "/projects/" + earlier.id();
        Question question = new Question(
                earlier.name(), path, earlier.budget().total().toBigInteger().toString(), false, limit.amount());
        return ask(question, path + "/small-repetition", path + "/repetition", Target.of(request), model);
    }

    private Initiative permitted(UUID id) {
        Initiative initiative = initiatives.get(id);
        access.permissionToPropose(initiative).require();
        return initiative;
    }

    private String ask(Question question, String small, String full, Target target, Model model) {
        if (question.limit().signum() == 0) {
            return "redirect:" + full;
        }
        BigDecimal amount = ProposalForms.amount(target).orElse(null);
        if (amount != null) {
            return "redirect:" + (limit.allows(amount) ? small : full) + "?amount=" + amount.toBigInteger();
        }
        String typed = target.parameter("amount");
        model.addAttribute(
                "question",
                typed == null
                        ? question
                        : new Question(question.about(), question.back(), typed, true, question.limit()));
        return "project/amount";
    }
}
