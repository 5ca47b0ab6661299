package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.dashboard.report.PendingDecisions.PendingDecision;
import org.hito.dashboard.status.DatedFacts;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.InitiativeHealth;
import org.hito.dashboard.timeline.Timeline;
import org.hito.finance.totals.ApprovedBudgets;
import org.hito.finance.totals.FundingPeriods;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Loads how initiatives stood at the end of a report's period. Money, measurements and progress go by the day on which they happened.
 * Everything else is read as it was stored then, and for an initiative that was imported later, as it is today.
 */
@Component
class PeriodStates {

    /**
     * @param recorded the initiatives that Hito knew at the end of a past period
     * @param dated null if the period ends today
     */
    record PeriodState(
            List<Timeline.Line> lines,
            List<PendingDecision> pending,
            Map<UUID, RunningYear> years,
            Map<UUID, List<RatedIndicator>> indicators,
            Set<UUID> recorded,
            @Nullable DatedFacts dated) {}

    private final PeriodEnd periodEnd;
    private final Timeline timeline;
    private final InitiativeHealth health;
    private final PendingDecisions pending;
    private final RunningYears years;
    private final RateIndicators indicators;
    private final FundingPeriods periods;
    private final ApprovedBudgets budgets;

    PeriodStates(
            PeriodEnd periodEnd,
            Timeline timeline,
            InitiativeHealth health,
            PendingDecisions pending,
            RunningYears years,
            RateIndicators indicators,
            FundingPeriods periods,
            ApprovedBudgets budgets) {
        this.periodEnd = periodEnd;
        this.timeline = timeline;
        this.health = health;
        this.pending = pending;
        this.years = years;
        this.indicators = indicators;
        this.periods = periods;
        this.budgets = budgets;
    }

    PeriodState of(List<Timeline.Line> today, ReportPeriod period) {
        if (periodEnd.isPast(period)) {
            return past(today, period);
        }
        return new PeriodState(
                today,
                pending.of(today),
                years.in(ids(today), period.year()),
                indicators.until(open(today), period.to(), Map.of()),
                Set.of(),
                null);
    }

    Map<UUID, YearFunds> funds(List<UUID> ids, ReportPeriod period) {
        return periods.until(ids, period.year(), period.to(), budgetsThen(ids, period)).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> YearFunds.of(it.getValue())));
    }

    private Map<UUID, BigDecimal> budgetsThen(List<UUID> ids, ReportPeriod period) {
        return periodEnd
                .readInYear(period, () -> budgets.of(ids, period.year()))
                .orElse(Map.of());
    }

    private PeriodState past(List<Timeline.Line> today, ReportPeriod period) {
        List<UUID> ids = ids(today);
        DatedFacts dated = new DatedFacts(
                period.to(),
                plans(ids, period),
                measured(ids, period),
                periods.summaries(ids, period.to(), budgetsThen(ids, period)));
        List<PendingDecision> waiting = new ArrayList<>();
        List<Timeline.Line> recorded = periodEnd
                .read(period, () -> {
                    List<Timeline.Line> then = timeline.of(ids);
                    waiting.addAll(pending.of(then));
                    return rated(then, dated);
                })
                .orElse(List.of());
        Set<UUID> known = Set.copyOf(ids(recorded));
        List<Timeline.Line> lines = new ArrayList<>(recorded);
        lines.addAll(rated(
                today.stream()
                        .filter(it -> !known.contains(it.initiative().id()))
                        .toList(),
                dated));
        Map<UUID, List<RatedIndicator>> ofOpen = new HashMap<>(dated.indicators());
        ofOpen.keySet().retainAll(open(lines));
        return new PeriodState(lines, waiting, dated.years(), ofOpen, known, dated);
    }

    private List<Timeline.Line> rated(List<Timeline.Line> lines, DatedFacts dated) {
        Map<UUID, Health> rated = health.of(ids(lines), dated);
        return lines.stream()
                .map(it -> it.with(rated.getOrDefault(it.initiative().id(), it.health())))
                .toList();
    }

    /** All progress of a plan counts for its year, also what is reported in the next. */
    private Map<UUID, RunningYear> plans(List<UUID> ids, ReportPeriod period) {
        Map<UUID, RunningYear> plans = new HashMap<>(years.in(ids, period.year()));

        periodEnd
                .read(period, () -> years.in(ids, period.year()))
                .orElse(Map.of())
                .forEach((id, then) -> {
                    RunningYear now = plans.get(id);
                    if (!period.endsYear()) {
                        plans.put(id, years.withLateReport(then, period.to()));
                    } else if (now == null || now.year().id().equals(then.year().id())) {
                        plans.put(id, new RunningYear(then.year(), now == null ? then.actions() : now.actions()));
                    }
                });
        return plans;
    }

    /** Leaves out the indicators that had no value yet, which may have been defined later. */
    private Map<UUID, List<RatedIndicator>> measured(List<UUID> ids, ReportPeriod period) {
        return indicators
                .until(
                        ids,
                        period.to(),
                        periodEnd
                                .read(period, () -> indicators.definitions(ids))
                                .orElse(Map.of()))
                .values()
                .stream()
                .flatMap(List::stream)
                .filter(it -> it.values().stream().anyMatch(value -> !value.on().isAfter(period.to())))
                .collect(Collectors.groupingBy(it -> it.indicator().initiative()));
    }

    static List<UUID> ids(List<Timeline.Line> lines) {
        return lines.stream().map(it -> it.initiative().id()).toList();
    }

    private static List<UUID> open(List<Timeline.Line> lines) {
        return ids(lines.stream().filter(it -> it.initiative().status().open()).toList());
    }
}
