package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hito.operation.year.ReadYear;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.YearView;
import org.springframework.stereotype.Component;

/** The tables of the report's PDF that give a board the year's goal and evaluation, and the cost of each action. */
@Component
class YearTables {

    private final ReadYear readYear;
    private final ReportText text;

    YearTables(ReadYear readYear, ReportText text) {
        this.readYear = readYear;
        this.text = text;
    }

    /** Empty without an approved plan. The evaluation belongs only to a period that reaches the end of its year. */
    List<ReportTable> of(ReportChapter chapter) {
        RunningYear running = chapter.year();
        if (running == null || running.year().approvedAt() == null) {
            return List.of();
        }
        YearView year = readYear.spentUntil(running.year(), chapter.day());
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
        boolean spent = !BigDecimal.ZERO.equals(year.totalSpent());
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
                                year.budgetRows(),
                                it -> ReportRows.row(
                                        it.name(), it.approved(), it.current(), spent ? it.spent() : null)),
                        spent
                                ? text.get(
                                        year.totalSpent() == null
                                                ? "operation.budget.withheld"
                                                : "operation.budget.spent.note")
                                : ""));
    }
}
