package org.hito.finance.totals.web;

import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.hito.command.Commands;
import org.hito.finance.period.CloseYear;
import org.hito.finance.period.ClosedYear;
import org.hito.finance.period.ClosedYears;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the totals of the chosen year, and whether that year is closed, to the funding page. */
@Component
class FundingPeriodSection {

    private static final String ALL_YEARS = "all";

    private final TeamAccess team;
    private final FundingPeriods periods;
    private final ClosedYears closedYears;
    private final CommunityCalendar calendar;
    private final Commands commands;

    FundingPeriodSection(
            TeamAccess team,
            FundingPeriods periods,
            ClosedYears closedYears,
            CommunityCalendar calendar,
            Commands commands) {
        this.team = team;
        this.periods = periods;
        this.closedYears = closedYears;
        this.calendar = calendar;
        this.commands = commands;
    }

    /** The page leads with the current year, and with all years once the initiative has ended. */
    void addTo(Model model, Initiative initiative, @Nullable String requestedYear) {
        int current = calendar.today().getYear();
        Integer year = null;
        if (requestedYear == null ? initiative.status().open() : !requestedYear.equals(ALL_YEARS)) {
            year = requestedYear == null ? current : parseYear(requestedYear);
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
