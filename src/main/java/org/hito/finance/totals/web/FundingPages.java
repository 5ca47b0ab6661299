package org.hito.finance.totals.web;

import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.hito.command.Commands;
import org.hito.finance.contribution.web.ContributionJson;
import org.hito.finance.contribution.web.ContributionViews;
import org.hito.finance.period.CloseYear;
import org.hito.finance.period.ClosedYear;
import org.hito.finance.period.ClosedYears;
import org.hito.finance.receivable.ServiceIncome;
import org.hito.finance.totals.Funding;
import org.hito.finance.totals.FundingOfInitiative;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.Ids;
import org.hito.platform.list.Lists;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The totals of an initiative's funds, and the contributions behind them. */
@Controller
@RequestMapping("/initiatives/{id}/funding")
class FundingPages {

    private static final String ALL_YEARS = "all";

    private final FundingOfInitiative funding;
    private final ServiceIncome services;
    private final ContributionViews views;
    private final InitiativeAccess access;
    private final TeamAccess team;
    private final InitiativeFrames frames;
    private final Lists lists;
    private final FundingPeriods periods;
    private final ClosedYears closedYears;
    private final CommunityCalendar calendar;
    private final Commands commands;

    FundingPages(
            FundingOfInitiative funding,
            ServiceIncome services,
            ContributionViews views,
            InitiativeAccess access,
            TeamAccess team,
            InitiativeFrames frames,
            Lists lists,
            FundingPeriods periods,
            ClosedYears closedYears,
            CommunityCalendar calendar,
            Commands commands) {
        this.funding = funding;
        this.services = services;
        this.views = views;
        this.access = access;
        this.team = team;
        this.frames = frames;
        this.lists = lists;
        this.periods = periods;
        this.closedYears = closedYears;
        this.calendar = calendar;
        this.commands = commands;
    }

    @GetMapping
    String funding(@PathVariable String id, @RequestParam(required = false) @Nullable String year, Model model) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        Funding found = funding.of(initiative.id());
        List<ContributionJson> all = views.all(found.contributions());
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("funding", found);
        addPeriod(initiative, year, model);
        model.addAttribute(
                "left",
                initiative.status() == InitiativeStatus.CLOSED
                        ? all.stream()
                                .filter(it ->
                                        it.inKind() == null && it.balance().signum() > 0)
                                .toList()
                        : List.of());
        model.addAttribute("services", services.of(initiative.id()));
        model.addAttribute("recorded", team.records(initiative));
        ContributionColumns.list(lists, all).addTo(model);
        return "actor/funding";
    }

    /** The page leads with the current year, and with all years once the initiative has ended. */
    private void addPeriod(Initiative initiative, @Nullable String asked, Model model) {
        int current = calendar.today().getYear();
        Integer year = null;
        if (asked == null ? initiative.status().open() : !asked.equals(ALL_YEARS)) {
            year = asked == null ? current : parseYear(asked);
        }
        FundingPeriod period = periods.of(initiative.id(), year);
        SortedSet<Integer> years = new TreeSet<>(period.years());
        // A year without any entry still has a budget.
        int first = years.isEmpty() ? current : Math.min(years.first(), current);
        IntStream.rangeClosed(first, current).forEach(years::add);
        years.add(Objects.requireNonNullElse(year, current));
        ClosedYear closed = year == null || year >= current || !team.readsConfidential(initiative)
                ? null
                : closedYears.of(initiative.id()).stream()
                        .filter(it -> Objects.equals(it.year(), period.year()))
                        .findFirst()
                        .orElse(null);
        model.addAttribute("period", period);
        model.addAttribute("years", years);
        model.addAttribute("closedYear", closed);
        model.addAttribute("mayClose", year != null && year < current && commands.permits(CloseYear.class, initiative));
    }

    private static int parseYear(String text) {
        if (!text.matches("[0-9]{4}")) {
            throw new BadInput("problem.funding-year");
        }
        return Integer.parseInt(text);
    }
}
