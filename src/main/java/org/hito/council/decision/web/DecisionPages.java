package org.hito.council.decision.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.decision.SharedDecisions;
import org.hito.council.decision.VotingRecordQuery;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.web.RoundPageModel;
import org.hito.platform.Ids;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.past.TodayOnly;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages of the decision register: its export, a decision with its successor and review date, and members' voting records. */
@Controller
class DecisionPages {

    private final DecisionRegister register;
    private final DecisionViews views;
    private final RoundAccess rounds;
    private final DecisionExport export;
    private final VotingRecordQuery votingRecordQuery;
    private final MemberViews memberViews;
    private final Bodies bodies;
    private final RoundPageModel roundPage;
    private final SharedDecisions shared;
    private final ItemTitles titles;

    DecisionPages(
            DecisionRegister register,
            DecisionViews views,
            RoundAccess rounds,
            DecisionExport export,
            VotingRecordQuery votingRecordQuery,
            MemberViews memberViews,
            Bodies bodies,
            RoundPageModel roundPage,
            SharedDecisions shared,
            ItemTitles titles) {
        this.register = register;
        this.views = views;
        this.rounds = rounds;
        this.export = export;
        this.votingRecordQuery = votingRecordQuery;
        this.memberViews = memberViews;
        this.bodies = bodies;
        this.roundPage = roundPage;
        this.shared = shared;
        this.titles = titles;
    }

    @TodayOnly
    @GetMapping("/decisions/export")
    @ExpensiveExport
    void export(
            @RequestParam(defaultValue = "csv") String format,
            @ModelAttribute DecisionQuery asked,
            HttpServletResponse response)
            throws IOException {
        export.write(format, asked, response);
    }

    @GetMapping("/decisions/{id}")
    String decision(@PathVariable String id, Model model) {
        Decision found = register.visible(of(id));
        roundPage.fillFromRegister(rounds.visible(found.id()), model);
        model.addAttribute("decided", views.of(found));
        return "council/round";
    }

    @GetMapping("/decisions/{id}/summary")
    String summary(@PathVariable String id, Model model) {
        SharedDecisions.SharedDecision decision = shared.visible(of(id));
        model.addAttribute("decision", decision);
        model.addAttribute("title", titles.say(decision.title()));
        model.addAttribute("lines", titles.sayAll(FrozenText.lines(decision.text())));
        return "council/shared-decision";
    }

    /** @param whole whether to compute the voting records even if that is slow */
    @GetMapping("/bodies/{id}/members")
    String members(@PathVariable String id, @RequestParam(defaultValue = "false") boolean whole, Model model) {
        UUID body = Ids.of(id, "problem.body-not-found");
        model.addAttribute(
                "members",
                !whole && votingRecordQuery.takeLong(body) ? null : memberViews.of(votingRecordQuery.of(body)));
        model.addAttribute("body", bodies.get(body));
        return "council/members";
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.decision-not-found");
    }
}
