package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.dashboard.cockpit.Cockpit;
import org.hito.dashboard.report.PendingDecisions.PendingDecision;
import org.hito.dashboard.status.Health.Money;
import org.hito.dashboard.status.Level;

/** The first page of the report. The Reports page shows the same summary. */
public record ExecutiveSummary(List<Cockpit.Line> lines, List<PendingDecision> pending) {

    /** How much of an initiative's need is pledged. */
    public record FundingBar(String initiative, String currency, BigDecimal needed, BigDecimal pledged) {

        public int percent() {
            return pledged.movePointRight(2)
                    .divide(needed, 0, RoundingMode.HALF_UP)
                    .intValue();
        }
    }

    static final Comparator<Cockpit.Line> WORST_FIRST = Comparator.comparing(
                    (Cockpit.Line it) -> it.health().overall())
            .thenComparingInt(Cockpit.Line::lateBy)
            .reversed()
            .thenComparing(it -> it.initiative().name());

    private static final int BARS = 6;

    static ExecutiveSummary of(List<Chapter> chapters) {
        return new ExecutiveSummary(
                chapters.stream().map(Chapter::line).toList(),
                chapters.stream()
                        .flatMap(it -> it.pending().stream())
                        .sorted(PendingDecisions.ORDER)
                        .toList());
    }

    /** The number of initiatives at each level, worst first. */
    public Map<Level, Long> counts() {
        return lines.stream()
                .collect(Collectors.groupingBy(
                        it -> it.health().overall(),
                        () -> new TreeMap<>(Comparator.<Level>reverseOrder()),
                        Collectors.counting()));
    }

    /** One total per currency. Gaps are added up, because one initiative's surplus does not fund another. */
    public List<Money> totals() {
        Map<String, Money> totals = new TreeMap<>();
        lines.forEach(line -> line.money().forEach(it -> totals.merge(it.currency(), it, ExecutiveSummary::add)));
        return List.copyOf(totals.values());
    }

    /** By currency, the pledges that cover no need. They explain why the total gap exceeds the need less the pledges. */
    public Map<String, BigDecimal> surpluses() {
        Map<String, BigDecimal> surpluses = new TreeMap<>();
        for (Money total : totals()) {
            if (total.needed() != null) {
                surpluses.put(total.currency(), total.pledged().add(total.gap()).subtract(total.needed()));
            }
        }
        surpluses.values().removeIf(it -> it.signum() == 0);
        return surpluses;
    }

    /** The initiatives with the lowest coverage of their need. */
    public List<FundingBar> bars() {
        List<FundingBar> bars = new ArrayList<>();
        for (Cockpit.Line line : lines) {
            for (Money money : line.money()) {
                if (money.needed() != null
                        && money.needed().signum() > 0
                        && line.initiative().status().open()) {
                    bars.add(new FundingBar(
                            line.initiative().name(), money.currency(), money.needed(), money.pledged()));
                }
            }
        }
        return bars.stream()
                .sorted(Comparator.comparingInt(FundingBar::percent))
                .limit(BARS)
                .toList();
    }

    public String initiativeOf(PendingDecision decision) {
        return lines.stream()
                .map(Cockpit.Line::initiative)
                .filter(it -> it.id().equals(decision.initiative()))
                .findFirst()
                .orElseThrow()
                .name();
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
                a.overdue().add(b.overdue()),
                a.projectFunds().add(b.projectFunds()));
    }
}
