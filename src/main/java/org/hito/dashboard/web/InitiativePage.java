package org.hito.dashboard.web;

import java.util.List;
import org.hito.creation.progress.PhaseView;
import org.hito.creation.progress.PhaseViews;
import org.hito.dashboard.InitiativeOverview;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.closure.ClosureSummaries;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.initiative.page.OverviewFollowUps;
import org.hito.initiative.schedule.MilestonePlanHistory;
import org.hito.platform.Ids;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The overview page of an initiative: its status, next steps, assignees and decisions. */
@Controller
class InitiativePage {

    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final InitiativeOverview initiativeOverview;
    private final TeamAccess team;
    private final MilestonePlanHistory plan;
    private final ObjectProvider<OverviewFollowUps> followUps;
    private final ObjectProvider<ClosureSummaries> closureSummaries;
    private final InitiativeStatusSection status;
    private final PhaseViews phaseViews;
    private final InitiativeWorkSection work;

    InitiativePage(
            InitiativeAccess access,
            InitiativeFrames frames,
            InitiativeOverview initiativeOverview,
            TeamAccess team,
            MilestonePlanHistory plan,
            ObjectProvider<OverviewFollowUps> followUps,
            ObjectProvider<ClosureSummaries> closureSummaries,
            InitiativeStatusSection status,
            PhaseViews phaseViews,
            InitiativeWorkSection work) {
        this.access = access;
        this.frames = frames;
        this.initiativeOverview = initiativeOverview;
        this.team = team;
        this.plan = plan;
        this.followUps = followUps;
        this.closureSummaries = closureSummaries;
        this.status = status;
        this.phaseViews = phaseViews;
        this.work = work;
    }

    @GetMapping("/initiatives/{id}")
    String overview(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("phases", frames.line(initiative));
        PhaseView phase = phaseViews.current(initiative).orElse(null);
        model.addAttribute("phaseView", phase);
        InitiativeOverview.Summary summary =
                initiativeOverview.of(initiative, task -> phase == null || !phase.lists(task));
        model.addAttribute("glance", summary);
        work.addTo(model, initiative, summary.steps());
        status.addTo(model, initiative);
        model.addAttribute("records", team.mayRecord(initiative));
        model.addAttribute("maySpend", team.memberPermission(initiative).isGranted());
        List<MilestonePlanHistory.Dates> dates = plan.of(initiative);
        model.addAttribute("dates", dates);
        model.addAttribute("replannable", dates.stream().anyMatch(it -> it.reached() == null));
        model.addAttribute("held", initiative.status() == InitiativeStatus.ON_HOLD);
        boolean closed = initiative.status() == InitiativeStatus.CLOSED;
        model.addAttribute("closed", closed);
        model.addAttribute("beside", closed ? List.of() : overviewLines(initiative));
        model.addAttribute(
                "end",
                closed
                        ? closureSummaries.stream()
                                .flatMap(it -> it.summaryOf(initiative).stream())
                                .findFirst()
                                .orElse(null)
                        : null);
        return "dashboard/initiative";
    }

    private List<OverviewFollowUps.Line> overviewLines(Initiative initiative) {
        return followUps
                .orderedStream()
                .flatMap(it -> it.linesFor(initiative).stream())
                .toList();
    }
}
