package org.hito.dashboard.web;

import java.util.List;
import org.hito.council.agenda.ConvenableBodies;
import org.hito.council.agenda.SessionSchedule;
import org.hito.council.body.Bodies;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.RoundList;
import org.hito.council.round.RoundStatus;
import org.hito.dashboard.StartPage;
import org.hito.initiative.list.InitiativeList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The start page of the councils section: upcoming sessions, open votes, and recent decisions and minutes. Every
 * signed-in user may open it, because each list shows only what that user may read.
 */
@Controller
class CouncilsPage {

    private static final int VOTES = 10;
    private static final int RECENT = 5;

    private final SessionSchedule schedule;
    private final RoundList rounds;
    private final MinutesList minutes;
    private final Bodies bodies;
    private final DecisionRegister decisions;
    private final InitiativeList initiatives;
    private final InitiativeRows rows;
    private final ConvenableBodies convenableBodies;

    CouncilsPage(
            SessionSchedule schedule,
            RoundList rounds,
            MinutesList minutes,
            Bodies bodies,
            DecisionRegister decisions,
            InitiativeList initiatives,
            InitiativeRows rows,
            ConvenableBodies convenableBodies) {
        this.schedule = schedule;
        this.rounds = rounds;
        this.minutes = minutes;
        this.bodies = bodies;
        this.decisions = decisions;
        this.initiatives = initiatives;
        this.rows = rows;
        this.convenableBodies = convenableBodies;
    }

    @GetMapping("/councils")
    String councils(@RequestParam(required = false) @Nullable String after, Model model) {
        model.addAttribute("sessions", schedule.upcoming());
        model.addAttribute("votes", rounds.page(new RoundList.Filter(null, null, RoundStatus.OPEN), after, VOTES));
        model.addAttribute(
                "decisions", decisions.page(DecisionFilter.ALL, null, RECENT).items());
        List<Minutes> latest = minutes.page(new MinutesList.Filter(null, null, null), null, RECENT)
                .items();
        model.addAttribute("minutes", latest);
        model.addAttribute(
                "councilNames", bodies.names(latest.stream().map(Minutes::body).toList()));
        model.addAttribute("initiatives", rows.worstFirst(initiatives.first(StartPage.RATED_INITIATIVES)));
        model.addAttribute("convenable", convenableBodies.bodies());
        model.addAttribute("advisoryCouncils", convenableBodies.advisory());
        return "dashboard/councils";
    }
}
