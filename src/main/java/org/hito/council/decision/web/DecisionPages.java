package org.hito.council.decision.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.decision.VotingRecordQuery;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.web.RoundPageModel;
import org.hito.council.rule.Outcome;
import org.hito.initiative.InitiativeChoice;
import org.hito.initiative.InitiativeChoices;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.web.ExpensiveExport;
import org.hito.platform.web.ListExport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The pages of the decision register: the list, a decision with its successor and review date, and members' voting records. */
@Controller
class DecisionPages {

    private static final int ROWS = 30;

    private final DecisionRegister register;
    private final DecisionViews views;
    private final RoundAccess rounds;
    private final DecisionExport export;
    private final VotingRecordQuery members;
    private final MemberViews memberViews;
    private final Bodies bodies;
    private final InitiativeChoices initiatives;
    private final RoundPageModel roundPage;
    private final ItemTitles titles;

    DecisionPages(
            DecisionRegister register,
            DecisionViews views,
            RoundAccess rounds,
            DecisionExport export,
            VotingRecordQuery members,
            MemberViews memberViews,
            Bodies bodies,
            InitiativeChoices initiatives,
            RoundPageModel roundPage,
            ItemTitles titles) {
        this.register = register;
        this.views = views;
        this.rounds = rounds;
        this.export = export;
        this.members = members;
        this.memberViews = memberViews;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.roundPage = roundPage;
        this.titles = titles;
    }

    @GetMapping("/decisions")
    String list(
            @ModelAttribute DecisionQuery asked,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        DecisionFilter filter = asked.filter();
        InitiativeChoice choice = initiatives.seen("", filter.initiative(), called);
        Optional<String> chosen = choice.urlOfSingleMatch("/decisions");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        model.addAttribute("page", register.page(filter, after, ROWS).with(views::of));
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", !filter.equals(DecisionFilter.ALL));
        model.addAttribute("more", asked.more() || called != null && !called.isBlank());
        model.addAttribute("asked", asked.query());
        model.addAttribute("outcomes", Outcome.values());
        model.addAttribute("reviews", DecisionFilter.Review.values());
        model.addAttribute("bodies", bodies.all());
        model.addAttribute("initiatives", choice);
        ListExport.offer(model, "decisions", next -> register.page(filter, next, PageLimit.MAX)
                        .with(views::of))
                .column("date", it -> it.decidedAt())
                .column("title", it -> titles.say(it.title()))
                .column("initiative", it -> it.initiative(), it -> it.name())
                .column("council", it -> it.body().name())
                .column("outcome", it -> it.outcome())
                .column("elected", it -> it.chosen())
                .column("open-conditions", it -> it.pending())
                .column("review", it -> it.review(), it -> it.date())
                .column("warning", it -> it.integrityWarning());
        return "council/decisions";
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
        roundPage.fill(rounds.visible(found.id()), model);
        model.addAttribute("decision", views.of(found));
        return "council/round";
    }

    /** @param whole whether to compute the voting records even if that is slow */
    @GetMapping("/bodies/{id}/members")
    String members(@PathVariable String id, @RequestParam(defaultValue = "false") boolean whole, Model model) {
        UUID body = Ids.of(id, "problem.body-not-found");
        model.addAttribute("members", !whole && members.takeLong(body) ? null : memberViews.of(members.of(body)));
        model.addAttribute("body", bodies.get(body));
        return "council/members";
    }

    private static UUID of(String id) {
        return Ids.of(id, "problem.decision-not-found");
    }
}
