package org.hito.dashboard.web;

import org.hito.council.agenda.SessionSchedule;
import org.hito.council.decision.SharedDecisions;
import org.hito.dashboard.InitiativeOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** An initiative's matters before councils: its votes, conditions and sessions, and the decisions that its team was told of. */
@Controller
class InitiativeCouncilPage {

    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final InitiativeOverview initiativeOverview;
    private final SessionSchedule schedule;
    private final SharedDecisions sharedDecisions;

    InitiativeCouncilPage(
            InitiativeAccess access,
            InitiativeFrames frames,
            InitiativeOverview initiativeOverview,
            SessionSchedule schedule,
            SharedDecisions sharedDecisions) {
        this.access = access;
        this.frames = frames;
        this.initiativeOverview = initiativeOverview;
        this.schedule = schedule;
        this.sharedDecisions = sharedDecisions;
    }

    @GetMapping("/initiatives/{id}/council")
    String council(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("rounds", initiativeOverview.rounds(initiative.id()));
        model.addAttribute("conditions", initiativeOverview.conditions(initiative.id()));
        model.addAttribute("sessions", schedule.withMattersOf(initiative.id()));
        model.addAttribute("sharedDecisions", sharedDecisions.of(initiative.id()));
        return "dashboard/council";
    }
}
