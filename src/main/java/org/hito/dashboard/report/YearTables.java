package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.budget.YearBudget;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.ReadYear;
import org.hito.operation.year.query.YearBudgets;
import org.springframework.stereotype.Component;

/** The tables of the report's PDF that give a board the year's goal and evaluation, and the cost of each action. */
@Component
class YearTables {

    private final ReadYear readYear;
    private final ReportText text;
    private final YearBudgets budgets;

    YearTables(ReadYear readYear, ReportText text, YearBudgets budgets) {
        this.readYear = readYear;
        this.text = text;
        this.budgets = budgets;
    }

    /** Empty without an approved plan. The evaluation belongs only to a period that reaches the end of its year. */
    List<ReportTable> of(ReportChapter chapter) {
        RunningYear running = chapter.year();
        if (running == null || running.year().approvedAt() == null) {
            return List.of();
        }
        YearView year = readYear.of(running.year());
        String number = String.valueOf(year.year());
        List<List<Object>> account = new ArrayList<>();
        Stream.ofNullable(year.goal()).forEach(it -> account.add(ReportRows.row(text.get("report.year.goal"), it)));
        YearView.Evaluation evaluation = year.evaluation();
        if (evaluation != null && chapter.day().plusDays(1).getYear() > year.year()) {
            account.add(ReportRows.row(
                    text.get("operation.evaluation"), text.get("operation.achieved." + evaluation.achieved())));
            account.add(ReportRows.row(text.get("operation.results"), evaluation.results()));
            account.add(ReportRows.row(text.get("operation.lessons"), evaluation.lessons()));
        }
        // A chamber whose expenses name no action gets no column of zeros.
        Optional<YearBudget> withExpenses = budgets.withExpenses(running.year(), chapter.budget(), chapter.day())
                .filter(it -> !BigDecimal.ZERO.equals(it.totalSpent()));
        boolean spent = withExpenses.isPresent();
        YearBudget budget = withExpenses.orElse(chapter.budget());
        return List.of(
                text.table(text.get("report.year", number), List.of("matter", "statement.detail"), account, ""),
                text.table(
                        text.get("report.year.budget", number),
                        List.of(
                                "action",
                                "operation.budget.approved",
                                "operation.budget.current",
                                "operation.budget.spent"),
                        ReportRows.rows(
                                budget.rows(),
                                it -> ReportRows.row(
                                        it.name(), it.approved(), it.current(), spent ? it.spent() : null)),
                        spent
                                ? text.get(
                                        budget.totalSpent() == null
                                                ? "operation.budget.withheld"
                                                : "operation.budget.spent.note")
                                : ""));
    }
}
