package org.hito.dashboard.report;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.platform.web.XlsxText;
import org.springframework.stereotype.Component;

/** The report as a workbook, with one sheet per section. Dates and numbers keep their type, and text never becomes a formula. */
@Component
public class ReportWorkbook {

    private static final int MIN_WIDTH = 14;
    private static final int MAX_WIDTH = 70;

    /** The position of the sheet on which the workbook opens. */
    private static final int FIRST_YEAR_SHEET = 13;

    private final ReportRows content;
    private final GoalRows goalRows;
    private final ReportText text;

    ReportWorkbook(ReportRows content, GoalRows goalRows, ReportText text) {
        this.content = content;
        this.goalRows = goalRows;
        this.text = text;
    }

    /** Spreadsheets refer to sheets by position, so add new ones at the end. */
    public void write(List<Chapter> chapters, List<GoalProgress> goals, int year, OutputStream to) throws IOException {
        ExecutiveSummary summary = ExecutiveSummary.of(chapters, year);
        String allYears = text.get("funding.year.all");
        try (Workbook workbook = new Workbook(to, "Hito", "1.0")) {
            for (ReportSection section : EnumSet.range(ReportSection.INITIATIVES, ReportSection.FIRMS)) {
                if (section == ReportSection.MONEY) {
                    moneySheet(workbook, section, chapters, allYears);
                } else {
                    sheet(workbook, section.titleKey(), columns(section), rows(section, chapters));
                }
            }
            moneySheet(
                    workbook,
                    "report.totals",
                    ReportSection.MONEY.columns(),
                    ReportRows.money(summary.totals()),
                    allYears);
            goalSheets(workbook, goals);
            moneySheet(workbook, ReportSection.YEAR_MONEY, chapters, year);
            moneySheet(
                    workbook,
                    "report.totals.year",
                    ReportSection.YEAR_MONEY.columns(),
                    ReportRows.money(summary.yearTotals()),
                    year);
            moneySheet(workbook, ReportSection.BUDGET_LINES, chapters, year);
            workbook.setActiveTab(FIRST_YEAR_SHEET);
        }
    }

    /** Only the sheets on regional goals. */
    public void write(List<GoalProgress> goals, OutputStream to) throws IOException {
        try (Workbook workbook = new Workbook(to, "Hito", "1.0")) {
            goalSheets(workbook, goals);
        }
    }

    private void goalSheets(Workbook workbook, List<GoalProgress> goals) {
        sheet(workbook, "goal.progress", GoalRows.PROGRESS, goalRows.progress(goals));
        sheet(
                workbook,
                "goal.work",
                prepend("goal.name", GoalRows.WORK),
                goals.stream()
                        .flatMap(goal -> goalRows.work(goal).stream().map(it -> prepend(goalRows.label(goal), it)))
                        .toList());
    }

    private void moneySheet(Workbook workbook, ReportSection section, List<Chapter> chapters, Object year) {
        moneySheet(workbook, section.titleKey(), columns(section), rows(section, chapters), year);
    }

    /** The last column says which year the figures are for. */
    private void moneySheet(
            Workbook workbook, String title, List<String> columns, List<List<Object>> rows, Object year) {
        sheet(workbook, title, append(columns, "funding.year"), ReportRows.rows(rows, it -> append(it, year)));
    }

    private static List<String> columns(ReportSection section) {
        return prepend("initiative", section.columns());
    }

    private List<List<Object>> rows(ReportSection section, List<Chapter> chapters) {
        List<List<Object>> rows = new ArrayList<>();
        for (Chapter chapter : chapters) {
            content.of(section, chapter)
                    .forEach(it -> rows.add(prepend(chapter.line().initiative().name(), it)));
        }
        if (section == ReportSection.INITIATIVES) {
            chapters.stream()
                    .filter(Chapter::changed)
                    .forEach(it -> rows.add(List.of(it.line().initiative().name(), text.get("integrity.warning"))));
        }
        return rows;
    }

    private void sheet(Workbook workbook, String title, List<String> columns, List<List<Object>> rows) {
        Worksheet sheet = workbook.newWorksheet(text.get(title));
        for (int column = 0; column < columns.size(); column++) {
            String heading = text.heading(columns.get(column));
            sheet.inlineString(0, column, heading);
            int width = Math.max(MIN_WIDTH, heading.length());
            for (int row = 0; row < rows.size(); row++) {
                if (column < rows.get(row).size()) {
                    Object value = rows.get(row).get(column);
                    put(sheet, row + 1, column, value);
                    width = Math.max(width, text.format(value).length());
                }
            }
            sheet.width(column, Math.min(MAX_WIDTH, width + 2));
        }
        sheet.range(0, 0, 0, columns.size() - 1).style().bold().set();
        sheet.freezePane(0, 1);
    }

    private void put(Worksheet sheet, int row, int column, Object value) {
        if (value instanceof LocalDate day) {
            sheet.value(row, column, day);
            sheet.style(row, column).format("yyyy-mm-dd").set();
        } else if (value instanceof BigDecimal amount) {
            sheet.value(row, column, amount);
            sheet.style(row, column)
                    .format(amount.stripTrailingZeros().scale() <= 0 ? "#,##0" : "#,##0.00")
                    .set();
        } else if (value instanceof Number number) {
            sheet.value(row, column, number);
        } else if (!value.equals(ReportRows.BLANK)) {
            sheet.inlineString(row, column, XlsxText.escape(text.format(value)));
        }
    }

    private static <T> List<T> append(List<T> start, T last) {
        return Stream.concat(start.stream(), Stream.of(last)).toList();
    }

    private static <T> List<T> prepend(T first, List<T> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }
}
