package org.hito.dashboard.report;

import static org.hito.dashboard.report.ReportRows.row;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.hito.dashboard.status.Health.Money;
import org.hito.dashboard.timeline.Timeline;
import org.hito.finance.totals.PeriodCash;
import org.springframework.stereotype.Component;

/** The money tables of the executive summary. A reader can check every total from the numbers in its table. */
@Component
public class FundingTables {

    private static final List<String> COVERAGE =
            List.of("initiative", "funding.year.budget", "funded", "health.money.gap", "coverage");

    private static final List<String> CASH = List.of(
            "ledger.funds",
            "health.money.currency",
            "health.money.pledged",
            "health.money.overdue",
            "statement.column.opening",
            "health.money.received",
            "health.money.spent",
            "statement.column.balance",
            "funding.cash.unfunded");

    private final ReportText text;

    FundingTables(ReportText text) {
        this.text = text;
    }

    /** One table for each currency, in which the budget is the funded part plus the gap. */
    public List<ReportTable> coverage(ExecutiveSummary summary) {
        return summary.yearTotals().stream()
                .filter(FundingTables::hasBudget)
                .map(it -> coverage(summary, it))
                .toList();
    }

    private ReportTable coverage(ExecutiveSummary summary, Money total) {
        List<List<Object>> rows = new ArrayList<>();
        for (Timeline.Line line : summary.lines()) {
            summary.fundsOf(line).money().stream()
                    .filter(it -> hasBudget(it) && it.currency().equals(total.currency()))
                    .forEach(it -> rows.add(coverageRow(line.initiative().name(), it)));
        }
        if (rows.size() > 1) {
            rows.add(coverageRow(text.get("report.total"), total));
        }
        return text.table(
                        text.get("report.funding", String.valueOf(summary.year()), total.currency()),
                        COVERAGE,
                        rows,
                        text.get("funding.gap.note"))
                .withTotal();
    }

    /** Operations beside projects. */
    ReportTable cash(int year, List<PeriodCash> cash) {
        boolean unfunded = cash.stream().anyMatch(it -> it.unfunded().signum() > 0);
        List<List<Object>> rows = ReportRows.rows(
                cash,
                it -> row(
                        text.get(it.projects() ? "ledger.funds.PROJECTS" : "ledger.funds.OPERATIONS"),
                        it.currency(),
                        it.pledged(),
                        it.overdue(),
                        it.opening(),
                        it.received(),
                        it.spent(),
                        it.closing(),
                        unfunded ? it.unfunded() : null));
        return text.table(
                text.get("funding.cash", String.valueOf(year)), CASH, rows, rows.isEmpty() ? "" : cashNote(cash));
    }

    private String cashNote(List<PeriodCash> cash) {
        StringJoiner note = new StringJoiner(" ").add(text.get("funding.cash.note"));
        for (PeriodCash it : cash) {
            String funds = it.projects() ? ".projects" : "";
            if (it.refunded().signum() > 0) {
                note.add(text.get("funding.cash.refunded" + funds, text.format(it.refunded()), it.currency()));
            }
            if (it.settled() != null) {
                note.add(text.get("funding.cash.settled" + funds, text.format(it.settled()), it.currency()));
            }
        }
        return note.toString();
    }

    /** Leaves out the currencies whose figures are all zero. */
    public List<Money> withAmounts(List<Money> all) {
        return all.stream()
                .filter(it -> hasOperations(it) || it.projectFunds().signum() != 0)
                .toList();
    }

    private static boolean hasOperations(Money money) {
        return Stream.of(money.needed(), money.pledged(), money.received(), money.spent())
                .anyMatch(it -> it != null && it.signum() != 0);
    }

    /** The operating funds. The surplus follows the pledges, so that need − pledges + surplus is what is not pledged. */
    ReportTable totals(String title, ReportSection section, List<Money> totals) {
        // The table of operations and projects has the overdue pledges and the project funds.
        List<String> columns =
                new ArrayList<>(section.columns().subList(0, section.columns().indexOf("health.money.overdue")));
        int position = columns.indexOf("health.money.pledged") + 1;
        columns.add(position, "surplus");
        List<List<Object>> rows = ReportRows.rows(
                totals.stream().filter(FundingTables::hasOperations).toList(), money -> {
                    List<Object> cells = new ArrayList<>(ReportRows.money(section, money));
                    BigDecimal surplus = surplus(money);
                    cells.add(position, surplus.signum() == 0 ? ReportRows.BLANK : surplus);
                    return cells;
                });
        return text.table(title, columns, rows, note(totals));
    }

    /** A pledge counts in the year in which it is due, so a year can receive more than was pledged for it. Empty otherwise. */
    public String note(List<Money> money) {
        return money.stream().anyMatch(it -> it.received().compareTo(it.pledged()) > 0)
                ? text.get("funding.year.received-elsewhere")
                : "";
    }

    /** The pledges that exceed the budget of their own initiative, and so fill no gap. */
    public BigDecimal surplus(Money total) {
        return total.needed() == null
                ? BigDecimal.ZERO
                : total.pledged().add(total.missing()).subtract(total.needed());
    }

    private static boolean hasBudget(Money money) {
        return money.needed() != null && money.needed().signum() > 0;
    }

    private static List<Object> coverageRow(String name, Money money) {
        BigDecimal budget = Objects.requireNonNull(money.needed());
        BigDecimal funded = budget.subtract(money.gap());
        return row(name, budget, funded, money.gap(), funded.movePointRight(2).divide(budget, 0, RoundingMode.HALF_UP));
    }
}
