package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.dashboard.report.PendingDecisions.PendingDecision;
import org.hito.dashboard.status.Health.Money;
import org.hito.dashboard.status.Level;
import org.hito.dashboard.timeline.Timeline;
import org.hito.finance.totals.BudgetLineTotal;
import org.hito.finance.totals.PeriodCash;

/**
 * The executive summary: the first page of the management report on several initiatives. The Reports page shows it too.
 *
 * @param year the calendar year whose money is shown first
 * @param funds each initiative's money in that year
 */
public record ExecutiveSummary(
        List<Timeline.Line> lines,
        List<PendingDecision> pending,
        int year,
        Map<UUID, YearFunds> funds,
        Map<UUID, PeriodResults> results) {

    static final Comparator<Timeline.Line> WORST_FIRST = Comparator.comparing(
                    (Timeline.Line it) -> it.health().overall())
            .thenComparingInt(Timeline.Line::lateBy)
            .reversed()
            .thenComparing(it -> it.initiative().name());

    public PeriodResults totalResults() {
        return results.values().stream().reduce(PeriodResults.NONE, PeriodResults::plus);
    }

    /** The cash of operations and of projects in the year. */
    public List<PeriodCash> cash() {
        return PeriodCash.total(lines.stream().flatMap(it -> fundsOf(it).cash().stream()));
    }

    /** The number of initiatives at each level, worst first. */
    public Map<Level, Long> counts() {
        return lines.stream()
                .collect(Collectors.groupingBy(
                        it -> it.health().overall(),
                        () -> new TreeMap<>(Comparator.<Level>reverseOrder()),
                        Collectors.counting()));
    }

    /** The totals of the year, one per currency. */
    public List<Money> yearTotals() {
        return sum(lines.stream().flatMap(it -> fundsOf(it).money().stream()));
    }

    /** The totals of all years, one per currency. */
    public List<Money> totals() {
        return sum(lines.stream().flatMap(it -> it.money().stream()));
    }

    /** The spending of the year. */
    public List<BudgetLineTotal> budgetLines() {
        return BudgetLineTotal.sum(lines.stream().flatMap(it -> fundsOf(it).budgetLines().stream()));
    }

    public boolean mayWithhold() {
        return BudgetLineTotal.mayWithhold(budgetLines());
    }

    /** The initiatives whose launch is expected after its planned day even at the earliest, latest first, and then the late ones without a forecast. */
    public List<Timeline.Line> lateLaunches() {
        return lines.stream()
                .filter(it -> it.outlook().launch().daysLate() > 0
                        || (it.lateBy() > 0
                                && it.outlook().launch().held() == null
                                && it.outlook().launch().forecast() == null))
                .sorted(Comparator.comparingLong(it -> -it.outlook().launch().daysLate()))
                .toList();
    }

    public boolean hasMovedDates() {
        return lines.stream().anyMatch(it -> !it.health().rescheduled().isEmpty());
    }

    public String initiativeOf(PendingDecision decision) {
        return lines.stream()
                .map(Timeline.Line::initiative)
                .filter(it -> it.id().equals(decision.initiative()))
                .findFirst()
                .orElseThrow()
                .name();
    }

    YearFunds fundsOf(Timeline.Line line) {
        return Objects.requireNonNull(funds.get(line.initiative().id()));
    }

    /** Gaps are added up, because one initiative's surplus does not fund another. */
    private static List<Money> sum(Stream<Money> all) {
        Map<String, Money> totals = new TreeMap<>();
        all.forEach(it -> totals.merge(it.currency(), it, ExecutiveSummary::add));
        return List.copyOf(totals.values());
    }

    private static Money add(Money a, Money b) {
        return new Money(
                a.currency(),
                Stream.of(a.needed(), b.needed())
                        .filter(Objects::nonNull)
                        .reduce(BigDecimal::add)
                        .orElse(null),
                a.pledged().add(b.pledged()),
                a.received().add(b.received()),
                a.spent().add(b.spent()),
                a.gap().add(b.gap()),
                a.missing().add(b.missing()),
                a.overdue().add(b.overdue()),
                a.projectFunds().add(b.projectFunds()));
    }
}
