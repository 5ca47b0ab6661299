package org.hito.dashboard.report;

import static org.hito.dashboard.report.ReportRows.row;
import static org.hito.dashboard.report.ReportRows.rows;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.identity.community.Logos;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.Outlook;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.platform.print.Rendering;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** The report as a PDF: the executive summary, each initiative and the regional goals. A single initiative needs no summary. */
@Component
public class ReportPdf {

    /** The summary lists this many pending decisions. The chapters list all of them. */
    private static final int URGENT = 6;

    /** The percentage of the progress bar that drawing the pages takes. */
    private static final int DRAWING = 50;

    private final ReportRows reportRows;
    private final ReportPdfChapters chapters;
    private final AchievementRows achievements;
    private final FundingTables funding;
    private final GoalRows goalRows;
    private final ReportText text;
    private final PdfPrinter printer;
    private final Clock clock;
    private final CommunityCalendar calendar;
    private final CommunityProfile community;
    private final Logos logos;
    private final ReportProgress progress;

    ReportPdf(
            ReportRows reportRows,
            ReportPdfChapters chapters,
            AchievementRows achievements,
            FundingTables funding,
            GoalRows goalRows,
            ReportText text,
            PdfPrinter printer,
            Clock clock,
            CommunityCalendar calendar,
            CommunityProfile community,
            Logos logos,
            ReportProgress progress) {
        this.reportRows = reportRows;
        this.chapters = chapters;
        this.achievements = achievements;
        this.funding = funding;
        this.goalRows = goalRows;
        this.text = text;
        this.printer = printer;
        this.clock = clock;
        this.calendar = calendar;
        this.community = community;
        this.logos = logos;
        this.progress = progress;
    }

    /** The charts and the PDF take one place, so that the report queues once. */
    public byte[] print(Report report, List<GoalProgress> goals) {
        return Rendering.run(() -> render(report, goals));
    }

    private byte[] render(Report report, List<GoalProgress> goals) {
        int count = report.chapters().size();
        List<ReportPdfPart> parts = new ArrayList<>();
        if (count != 1) {
            parts.add(summary(report));
        }
        parts.addAll(chapters.of(report));
        if (!goals.isEmpty()) {
            parts.add(goalPart(goals));
        }
        String period = text.get(
                "report.covers",
                text.format(report.period().from()),
                text.format(report.period().to()));
        return printer.print(
                sheet(period, parts),
                page -> progress.update(ReportLoader.LOADED + DRAWING * Math.min(page, count) / Math.max(1, count)));
    }

    /** Only the part on regional goals. */
    public byte[] print(List<GoalProgress> goals) {
        return printer.print(sheet(text.get("goal.as-of", text.format(calendar.today())), List.of(goalPart(goals))));
    }

    private PdfSheet sheet(String period, List<ReportPdfPart> parts) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = Map.of(
                "language", language.getLanguage(),
                "title", text.get("report.title", community.name()),
                "colour", community.onPaper().hex(),
                "owner", community.name(),
                "logo", logos.asDataUrl(community.logo()),
                "period", period,
                "parts", parts);
        return new PdfSheet("dashboard/report/report-paper", values, language, UUID.randomUUID(), clock.instant());
    }

    private ReportPdfPart summary(Report report) {
        if (report.chapters().isEmpty()) {
            return ReportPdfPart.of(text.get("report.empty"), List.of(), text.get("report.empty.text"), List.of());
        }
        ExecutiveSummary summary = report.summary();
        List<ReportTable> tables = new ArrayList<>();
        achievements.table(report.achievements()).ifPresent(tables::add);
        tables.addAll(funding.coverage(summary));
        tables.add(statuses(summary));
        tables.add(lateLaunches(summary));
        tables.add(pending(summary));
        tables.add(funding.totals(
                chapters.title(ReportSection.YEAR_MONEY, report), ReportSection.YEAR_MONEY, summary.yearTotals()));
        tables.add(funding.cash(summary.year(), summary.cash()));
        tables.add(funding.totals(chapters.title(ReportSection.MONEY, report), ReportSection.MONEY, summary.totals()));
        tables.removeIf(it -> it.rows().isEmpty() && it.note().isEmpty());
        ReportAchievements.Numbers total = report.achievements().total();
        return ReportPdfPart.of(
                        text.get("report.summary"),
                        Stream.concat(
                                        achievements.headlines(summary.totalResults()).stream(),
                                        achievements.totalHeadlines(report.achievements()).stream())
                                .toList(),
                        achievements.note(total),
                        tables)
                .leadingWith(
                        chapters.newestComment(report).orElse(null),
                        chapters.firstChart(report).stream().toList());
    }

    private ReportTable statuses(ExecutiveSummary summary) {
        String counts = summary.counts().entrySet().stream()
                .map(it -> text.format(it.getKey()) + ": " + it.getValue())
                .collect(Collectors.joining(" · "));
        return text.table(
                text.get("report.statuses"),
                List.of("initiative", "phase", "status", "main-reason"),
                rows(
                        summary.lines(),
                        it -> row(
                                it.initiative().name(),
                                text.stage(it.initiative()),
                                it.health().overall(),
                                reportRows.mainReason(it.health()))),
                counts);
    }

    private ReportTable lateLaunches(ExecutiveSummary summary) {
        return text.table(
                text.get("report.late-launches"),
                List.of("initiative", "planned", "earliest", "latest"),
                rows(summary.lateLaunches(), it -> {
                    Outlook.Launch launch = it.outlook().launch();
                    DayRange forecast = launch.forecast();
                    return forecast == null
                            ? row(it.initiative().name(), launch.planned(), text.get("forecast.none"), null)
                            : row(it.initiative().name(), launch.planned(), forecast.earliest(), forecast.latest());
                }),
                "");
    }

    private ReportTable pending(ExecutiveSummary summary) {
        int count = summary.pending().size();
        return text.table(
                text.get(ReportSection.PENDING.titleKey()),
                List.of("matter", "initiative", "forum", "due"),
                rows(
                        summary.pending().subList(0, Math.min(URGENT, count)),
                        it -> row(it.title(), summary.initiativeOf(it), it.forum(), it.due())),
                count > URGENT
                        ? text.get("report.pending.more", count - URGENT)
                        : count == 0 ? text.get("report.pending.none") : "");
    }

    private ReportPdfPart goalPart(List<GoalProgress> goals) {
        String note = text.get(goals.isEmpty() ? "goal.none" : "goal.scope");
        ReportTable overview = text.table(text.get("goal.progress"), GoalRows.PROGRESS, goalRows.progress(goals), note);
        Stream<ReportTable> work = goals.stream()
                .filter(it -> !it.work().isEmpty())
                .map(it -> text.table(goalRows.label(it), GoalRows.WORK, goalRows.work(it), ""));
        return ReportPdfPart.of(
                text.get("goal.list"),
                List.of(),
                "",
                Stream.concat(Stream.of(overview), work).toList());
    }
}
