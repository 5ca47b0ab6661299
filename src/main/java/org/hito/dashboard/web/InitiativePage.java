package org.hito.dashboard.web;

import java.util.List;
import org.hito.dashboard.OperatingSummary;
import org.hito.dashboard.Overview;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.BesideOverview;
import org.hito.initiative.EndTold;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.PlanInSight;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.web.Moments;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** Where an initiative is, what is next, who has it and what was decided; and the rounds about it. */
@Controller
class InitiativePage {

    private final InitiativeAccess access;
    private final InitiativeFrames frames;
    private final Overview overview;
    private final InitiativeHealth health;
    private final OperatingSummary operating;
    private final TeamAccess team;
    private final PlanInSight plan;
    private final Moments moments;
    private final ObjectProvider<BesideOverview> beside;
    private final ObjectProvider<EndTold> ends;
    private final FundingPeriods periods;

    InitiativePage(
            InitiativeAccess access,
            InitiativeFrames frames,
            Overview overview,
            InitiativeHealth health,
            OperatingSummary operating,
            TeamAccess team,
            PlanInSight plan,
            Moments moments,
            ObjectProvider<BesideOverview> beside,
            ObjectProvider<EndTold> ends,
            FundingPeriods periods) {
        this.access = access;
        this.frames = frames;
        this.overview = overview;
        this.health = health;
        this.operating = operating;
        this.team = team;
        this.plan = plan;
        this.moments = moments;
        this.beside = beside;
        this.ends = ends;
        this.periods = periods;
    }

    @GetMapping("/initiatives/{id}")
    String overview(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("phases", frames.line(initiative));
        model.addAttribute("glance", overview.of(initiative));
        Health status = health.of(initiative.id());
        model.addAttribute("health", status);
        var operation = operating.of(initiative);
        model.addAttribute("operating", operation.orElse(null));
        if (operation.isPresent() || !status.money().isEmpty()) {
            addFunds(initiative, status, model);
        }
        model.addAttribute("records", team.records(initiative));
        model.addAttribute("maySpend", team.memberPermission(initiative).isGranted());
        model.addAttribute("today", moments.today());
        List<PlanInSight.Dates> dates = plan.of(initiative);
        model.addAttribute("dates", dates);
        model.addAttribute("replannable", dates.stream().anyMatch(it -> it.reached() == null));
        model.addAttribute("held", initiative.status() == InitiativeStatus.ON_HOLD);
        boolean closed = initiative.status() == InitiativeStatus.CLOSED;
        model.addAttribute("closed", closed);
        model.addAttribute("beside", closed ? List.of() : beside(initiative));
        model.addAttribute(
                "end",
                closed
                        ? ends.stream()
                                .flatMap(it -> it.end(initiative).stream())
                                .findFirst()
                                .orElse(null)
                        : null);
        return "portfolio/initiative";
    }

    /** The money is that of the current year, and of all years once the initiative has ended. */
    private void addFunds(Initiative initiative, Health status, Model model) {
        FundingPeriod period = initiative.status().open()
                ? periods.of(initiative.id(), moments.today().getYear())
                : null;
        model.addAttribute("period", period);
        model.addAttribute("funds", (period == null ? status : status.in(period)).money());
    }

    private List<BesideOverview.Line> beside(Initiative initiative) {
        return beside.orderedStream()
                .flatMap(it -> it.beside(initiative).stream())
                .toList();
    }

    @GetMapping("/initiatives/{id}/council")
    String council(@PathVariable String id, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("rounds", overview.rounds(initiative.id()));
        model.addAttribute("conditions", overview.conditions(initiative.id()));
        return "portfolio/council";
    }
}
