package org.hito.dashboard.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.dashboard.MilestoneSlippage;
import org.hito.dashboard.report.ReportPdfPart.Block;
import org.hito.dashboard.report.ReportPdfPart.Chart;
import org.hito.dashboard.report.ReportPdfPart.Quote;
import org.hito.dashboard.timeline.Timeline;
import org.hito.initiative.list.InitiativeList;
import org.hito.operation.commentary.ReportComment;
import org.hito.operation.year.RunningYear;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.i18n.Amounts;
import org.hito.results.reading.IndicatorChart;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lays out one chapter per initiative for the PDF of the management report: headline numbers, tables and charts. */
@Component
class ReportPdfChapters {

    private static final List<ReportSection> ORDER = List.of(
            ReportSection.STATUS,
            ReportSection.MOVED,
            ReportSection.MILESTONES,
            ReportSection.INDICATORS,
            ReportSection.PLAN,
            ReportSection.YEAR_MONEY,
            ReportSection.BUDGET_LINES,
            ReportSection.MONEY,
            ReportSection.PROJECTS,
            ReportSection.FIRMS,
            ReportSection.PENDING,
            ReportSection.DECISIONS);

    /** A report on more initiatives has no charts, whose images would exhaust the memory, and no details of each year. */
    private static final int MAX_CHARTED = 30;

    private final ReportRows reportRows;
    private final AchievementRows achievements;
    private final IndicatorChartBuilder indicatorChartBuilder;
    private final ReportText text;
    private final MilestoneSlippage milestoneSlippage;
    private final CommunityProfile community;
    private final Amounts amounts;
    private final FundingTables funding;
    private final YearTables yearTables;

    ReportPdfChapters(
            ReportRows reportRows,
            AchievementRows achievements,
            IndicatorChartBuilder indicatorChartBuilder,
            ReportText text,
            MilestoneSlippage milestoneSlippage,
            CommunityProfile community,
            Amounts amounts,
            FundingTables funding,
            YearTables yearTables) {
        this.reportRows = reportRows;
        this.achievements = achievements;
        this.indicatorChartBuilder = indicatorChartBuilder;
        this.text = text;
        this.milestoneSlippage = milestoneSlippage;
        this.community = community;
        this.amounts = amounts;
        this.funding = funding;
        this.yearTables = yearTables;
    }

    List<ReportPdfPart> of(Report report) {
        Map<UUID, ReportAchievements.Item> items = report.achievements().initiatives().stream()
                .collect(Collectors.toMap(ReportAchievements.Item::id, it -> it));
        return report.chapters().stream()
                .map(it -> part(
                        report,
                        it,
                        Objects.requireNonNull(items.get(it.line().initiative().id()))))
                .toList();
    }

    private ReportPdfPart part(Report report, ReportChapter reportChapter, ReportAchievements.Item item) {
        Timeline.Line line = reportChapter.line();
        InitiativeList.Row initiative = line.initiative();
        String note = Stream.of(
                        initiative.reference(),
                        text.stage(initiative),
                        line.lateBy() == 0 ? "" : text.get("portfolio.cockpit.late", line.lateBy()),
                        initiative.phase() == null ? "" : milestoneSlippage.said(initiative, initiative.phase()),
                        reportChapter.changed() ? text.get("integrity.warning.short") : "")
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
        boolean created = line.outlook().milestones().stream().allMatch(it -> it.reached() != null);
        List<Chart> charts = report.chapters().size() > MAX_CHARTED
                ? List.of()
                : indicatorChartBuilder.of(reportChapter.indicators()).stream()
                        .map(this::chart)
                        .toList();
        List<Block> blocks = new ArrayList<>();
        charts.stream().limit(1).forEach(it -> blocks.add(leadChart(text.get("report.main-indicator"), it)));
        ORDER.stream()
                .filter(it -> it != ReportSection.MILESTONES || !created)
                .filter(it ->
                        it != ReportSection.YEAR_MONEY || initiative.status().open())
                .flatMap(section -> tables(report, reportChapter, section)
                        .map(it -> new Block(
                                it,
                                section == ReportSection.INDICATORS
                                        ? charts.stream().skip(1).toList()
                                        : List.of())))
                .filter(it -> !it.table().rows().isEmpty())
                .forEach(blocks::add);
        PeriodResults results = report.summary().results().getOrDefault(initiative.id(), PeriodResults.NONE);
        return new ReportPdfPart(
                initiative.name(),
                text.cell(line.health().overall()),
                note,
                Stream.concat(achievements.headlines(results).stream(), achievements.headlines(item.numbers()).stream())
                        .toList(),
                item.numbers().salesWithheld() ? achievements.note(item.numbers()) : "",
                quote(item.comment()),
                blocks);
    }

    /** For the summary: the first chart of the report. */
    Optional<Block> firstChart(Report report) {
        return report.chapters().stream()
                .flatMap(chapter -> indicatorChartBuilder.of(chapter.indicators()).stream()
                        .limit(1)
                        .map(it -> leadChart(
                                text.get("report.main-indicator") + " · "
                                        + chapter.line().initiative().name(),
                                chart(it))))
                .findFirst();
    }

    private Block leadChart(String title, Chart chart) {
        return new Block(text.table(title, List.of(), List.of(), ""), List.of(chart));
    }

    /** For the summary: the first paragraph of the newest comment. */
    Optional<Quote> newestComment(Report report) {
        return report.achievements().initiatives().stream()
                .filter(it -> it.comment() != null)
                .max(Comparator.comparing(
                        it -> Objects.requireNonNull(it.comment()).writtenOn()))
                .flatMap(item -> Optional.ofNullable(quote(item.comment()))
                        .map(it -> new Quote(
                                it.paragraphs().stream().limit(1).toList(), item.name() + " · " + it.byline())));
    }

    private Stream<ReportTable> tables(Report report, ReportChapter chapter, ReportSection section) {
        String title = title(section, report);
        return switch (section) {
            case YEAR_MONEY ->
                Stream.of(
                        funding.totals(title, section, chapter.funds().money()),
                        funding.cash(report.period().year(), chapter.funds().cash()));
            case MONEY ->
                Stream.of(funding.totals(title, section, chapter.line().money()));
            case BUDGET_LINES ->
                Stream.of(text.table(
                        title,
                        section.columns(),
                        reportRows.of(section, chapter),
                        reportRows.budgetLinesNote(List.of(chapter))));
            case PLAN ->
                Stream.concat(
                        Stream.of(text.table(
                                title, section.columns(), reportRows.of(section, chapter), planNote(chapter))),
                        report.chapters().size() > MAX_CHARTED ? Stream.empty() : yearTables.of(chapter).stream());
            default -> Stream.of(text.table(title, section.columns(), reportRows.of(section, chapter), ""));
        };
    }

    private Chart chart(IndicatorChartBuilder.Figure figure) {
        IndicatorChart chart = figure.chart();
        List<String> scale = chart.values().stream()
                .map(IndicatorChart.Line::value)
                .sorted(Comparator.reverseOrder())
                .map(amounts::brief)
                .toList();
        return new Chart(
                ChartDrawing.dataUrl(chart, community.onPaper()),
                scale,
                text.format(chart.first()),
                text.format(chart.last()),
                !chart.breaks().isEmpty(),
                figure.table());
    }

    private @Nullable Quote quote(@Nullable ReportComment comment) {
        if (comment == null) {
            return null;
        }
        return new Quote(
                comment.text().lines().filter(it -> !it.isBlank()).toList(),
                comment.author() + " · " + text.format(comment.writtenOn()));
    }

    String title(ReportSection section, Report report) {
        String year = String.valueOf(report.period().year());
        return switch (section) {
            case YEAR_MONEY -> text.get("report.money.year", year);
            case BUDGET_LINES -> text.get("report.budget-lines.year", year);
            case INDICATORS ->
                text.get("report.indicators", text.format(report.period().to()));
            case STATUS ->
                text.get("report.status.on", text.format(report.period().to()));
            case MONEY -> text.get("report.money.all");
            case DECISIONS ->
                text.get(
                        "report.decisions",
                        text.format(report.decisions().from()),
                        text.format(report.decisions().to()));
            default -> text.get(section.titleKey());
        };
    }

    private String planNote(ReportChapter chapter) {
        RunningYear running = chapter.year();
        if (running == null) {
            return "";
        }
        String done = text.get(
                "report.plan.note",
                String.valueOf(running.year().number()),
                running.done(),
                running.actions().size());
        return chapter.budget().hasUnapprovedChanges() ? done + " " + text.get("report.plan.unapproved") : done;
    }
}
