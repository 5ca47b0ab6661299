package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.dashboard.status.Health;
import org.hito.initiative.Phase;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxText;
import org.hito.platform.print.WordSymbols;
import org.hito.results.reading.RatedIndicator;
import org.springframework.stereotype.Component;

/** The report as a workbook, with one sheet per section. Dates and numbers keep their type, and text never becomes a formula. */
@Component
public class ReportWorkbook {

    private static final int MIN_WIDTH = 14;
    private static final int MAX_WIDTH = 70;

    /** The position of the sheet on which the workbook opens. */
    private static final int FIRST_YEAR_SHEET = 13;

    private final ReportRows reportRows;
    private final GoalRows goalRows;
    private final AchievementRows achievements;
    private final IndicatorChartBuilder indicatorChartBuilder;
    private final FundingTables funding;
    private final ReportText text;

    ReportWorkbook(
            ReportRows reportRows,
            GoalRows goalRows,
            AchievementRows achievements,
            IndicatorChartBuilder indicatorChartBuilder,
            FundingTables funding,
            ReportText text) {
        this.reportRows = reportRows;
        this.goalRows = goalRows;
        this.achievements = achievements;
        this.indicatorChartBuilder = indicatorChartBuilder;
        this.funding = funding;
        this.text = text;
    }

    /** Spreadsheets refer to sheets by position, so add new ones at the end. */
    public byte[] write(Report report, List<GoalProgress> goals) {
        ExecutiveSummary summary = report.summary();
        List<ReportChapter> chapters = report.chapters();
        int year = summary.year();
        String allYears = text.get("funding.year.all");
        return Workbooks.bytes(workbook -> {
            for (ReportSection section : EnumSet.range(ReportSection.INITIATIVES, ReportSection.FIRMS)) {
                if (section == ReportSection.MONEY) {
                    moneySheet(workbook, section, chapters, allYears);
                } else {
                    sheet(workbook, section.titleKey(), columns(section), rows(section, chapters));
                }
            }
            totalsSheet(workbook, "report.totals", ReportSection.MONEY, summary.totals(), allYears);
            goalSheets(workbook, goals);
            moneySheet(workbook, ReportSection.YEAR_MONEY, chapters, year);
            totalsSheet(workbook, "report.totals.year", ReportSection.YEAR_MONEY, summary.yearTotals(), year);
            moneySheet(workbook, ReportSection.BUDGET_LINES, chapters, year);
            achievementSheets(workbook, report.achievements());
            valueSheet(workbook, chapters);
            sheet(
                    workbook,
                    ReportSection.MOVED.titleKey(),
                    columns(ReportSection.MOVED),
                    rows(ReportSection.MOVED, chapters));
            workbook.setActiveTab(FIRST_YEAR_SHEET);
        });
    }

    /** Only the sheets on regional goals. */
    public byte[] write(List<GoalProgress> goals) {
        return Workbooks.bytes(workbook -> goalSheets(workbook, goals));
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

    private void achievementSheets(Workbook workbook, ReportAchievements all) {
        sheetWithHeadings(
                workbook,
                "report.achievements",
                withNote(achievements.headings(all), achievements.withheldNote(all)),
                achievements.rows(all));
        sheet(
                workbook,
                "report.period.label",
                List.of("portfolio.filter.from", "portfolio.filter.to", "elsewhere"),
                List.of(ReportRows.row(all.from(), all.to(), achievements.note(all.total()))));
        List<List<Object>> comments = all.initiatives().stream()
                .flatMap(item -> Stream.ofNullable(item.comment())
                        .map(it -> ReportRows.row(item.name(), it.text(), it.author(), it.writtenOn())))
                .toList();
        sheet(
                workbook,
                "report-comments.title",
                List.of("initiative", "export.column.comment", "export.column.written-by", "day"),
                comments);
    }

    private void valueSheet(Workbook workbook, List<ReportChapter> chapters) {
        List<List<Object>> rows = new ArrayList<>();
        for (ReportChapter reportChapter : chapters) {
            String name = reportChapter.line().initiative().name();
            for (RatedIndicator indicator : reportChapter.indicators()) {
                indicatorChartBuilder
                        .values(indicator)
                        .forEach(it -> rows.add(prepend(name, prepend(IndicatorChartBuilder.title(indicator), it))));
            }
        }
        sheet(
                workbook,
                "results.values",
                prepend("initiative", prepend("indicator", IndicatorChartBuilder.COLUMNS)),
                rows);
    }

    /** The last column says which year the figures are for. */
    private void moneySheet(Workbook workbook, ReportSection section, List<ReportChapter> chapters, Object year) {
        List<String> headings = append(columns(section), "funding.year").stream()
                .map(text::heading)
                .toList();
        sheetWithHeadings(
                workbook,
                section.titleKey(),
                withNote(headings, section == ReportSection.BUDGET_LINES ? reportRows.budgetLinesNote(chapters) : ""),
                ReportRows.rows(rows(section, chapters), it -> append(it, year)));
    }

    /** A note follows the headings, because programs read every row below them as data. */
    private static List<String> withNote(List<String> headings, String note) {
        return note.isEmpty() ? headings : append(headings, note);
    }

    private void totalsSheet(
            Workbook workbook, String title, ReportSection section, List<Health.Money> totals, Object year) {
        sheet(
                workbook,
                title,
                append(append(section.columns(), "funding.year"), "surplus"),
                ReportRows.rows(
                        totals, it -> append(append(ReportRows.money(section, it), year), funding.surplus(it))));
    }

    private static List<String> columns(ReportSection section) {
        return prepend("initiative", section.columns());
    }

    private List<List<Object>> rows(ReportSection section, List<ReportChapter> chapters) {
        List<List<Object>> rows = new ArrayList<>();
        for (ReportChapter reportChapter : chapters) {
            reportRows
                    .of(section, reportChapter)
                    .forEach(it ->
                            rows.add(prepend(reportChapter.line().initiative().name(), it)));
        }
        if (section == ReportSection.INITIATIVES) {
            chapters.stream()
                    .filter(ReportChapter::changed)
                    .forEach(it -> rows.add(List.of(it.line().initiative().name(), text.get("integrity.warning"))));
        }
        return rows;
    }

    private void sheet(Workbook workbook, String title, List<String> columns, List<List<Object>> rows) {
        sheetWithHeadings(workbook, title, columns.stream().map(text::heading).toList(), rows);
    }

    private void sheetWithHeadings(Workbook workbook, String title, List<String> columns, List<List<Object>> rows) {
        Worksheet sheet = workbook.newWorksheet(text.get(title));
        for (int column = 0; column < columns.size(); column++) {
            String heading = columns.get(column);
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
        } else if (value instanceof Phase phase) {
            // Formulas may look up the milestone's code, which is the same in every language.
            sheet.inlineString(row, column, phase.milestone());
        } else if (value instanceof Number number) {
            sheet.value(row, column, number);
        } else if (!value.equals(ReportRows.BLANK)) {
            sheet.inlineString(row, column, XlsxText.escape(WordSymbols.toStandard(text.format(value))));
        }
    }

    private static <T> List<T> append(List<T> start, T last) {
        return Stream.concat(start.stream(), Stream.of(last)).toList();
    }

    private static <T> List<T> prepend(T first, List<T> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }
}
