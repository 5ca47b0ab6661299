package org.hito.dashboard.report;

import static org.hito.dashboard.report.ReportRows.row;
import static org.hito.dashboard.report.ReportRows.rows;

import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.dashboard.PlanMoved;
import org.hito.dashboard.cockpit.Cockpit;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.dashboard.report.ExecutiveSummary.FundingBar;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.status.Level;
import org.hito.identity.community.Logos;
import org.hito.initiative.InitiativeList;
import org.hito.initiative.Phase;
import org.hito.operation.year.RunningYear;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CommunityProfile;
import org.hito.platform.PdfPrinter;
import org.hito.platform.PdfSheet;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** The report as a PDF: the executive summary, then each initiative on a new page, then the regional goals. */
@Component
public class ReportPaper {

    /** @param style a CSS class of the template */
    public record Cell(String text, String style) {}

    /** @param note shown below the table */
    public record Table(String title, List<Cell> headings, List<List<Cell>> rows, String note) {}

    public record Part(String name, Cell status, String note, List<Table> tables) {}

    public record Bar(String label, int width, String text) {}

    private static final List<ReportSection> ORDER = List.of(
            ReportSection.STATUS,
            ReportSection.MILESTONES,
            ReportSection.PLAN,
            ReportSection.INDICATORS,
            ReportSection.YEAR_MONEY,
            ReportSection.BUDGET_LINES,
            ReportSection.MONEY,
            ReportSection.PROJECTS,
            ReportSection.FIRMS,
            ReportSection.PENDING,
            ReportSection.DECISIONS);

    /** The summary lists this many pending decisions. The chapters list all of them. */
    private static final int URGENT = 6;

    /** The percentage of the progress bar that drawing the pages takes. */
    private static final int DRAWING = 50;

    private final ReportRows content;
    private final GoalRows goalRows;
    private final ReportText text;
    private final PlanMoved planMoved;
    private final PdfPrinter printer;
    private final Clock clock;
    private final CommunityCalendar calendar;
    private final CommunityProfile community;
    private final Logos logos;
    private final ReportProgress progress;

    ReportPaper(
            ReportRows content,
            GoalRows goalRows,
            ReportText text,
            PlanMoved planMoved,
            PdfPrinter printer,
            Clock clock,
            CommunityCalendar calendar,
            CommunityProfile community,
            Logos logos,
            ReportProgress progress) {
        this.content = content;
        this.goalRows = goalRows;
        this.text = text;
        this.planMoved = planMoved;
        this.printer = printer;
        this.clock = clock;
        this.calendar = calendar;
        this.community = community;
        this.logos = logos;
        this.progress = progress;
    }

    public byte[] print(List<Chapter> chapters, List<GoalProgress> goals, LocalDate from, LocalDate to, int year) {
        ExecutiveSummary summary = ExecutiveSummary.of(chapters, year);
        List<Part> parts =
                new ArrayList<>(chapters.stream().map(it -> part(it, year)).toList());
        if (!goals.isEmpty()) {
            parts.add(new Part(text.get("goal.list"), cell(ReportRows.BLANK), "", goalTables(goals)));
        }
        PdfSheet sheet = sheet(Map.of(
                "period",
                text.get("report.period", text.format(calendar.today()), text.format(from), text.format(to)),
                "frontTitle",
                text.get("report.summary"),
                "front",
                List.of(
                        statuses(summary),
                        totals(summary, ReportSection.YEAR_MONEY, summary.yearTotals(), ""),
                        totals(summary, ReportSection.MONEY, summary.totals(), text.get("report.totals.note")),
                        pending(summary)),
                "barsTitle",
                text.get("report.chart", String.valueOf(year)),
                "bars",
                summary.bars().stream().map(this::bar).toList(),
                "parts",
                parts));
        return printer.print(
                sheet,
                page -> progress.tell(GatherReport.LOADED
                        + DRAWING * Math.min(page, chapters.size()) / Math.max(1, chapters.size())));
    }

    /** Only the part on regional goals. */
    public byte[] print(List<GoalProgress> goals) {
        return printer.print(sheet(Map.of(
                "period", text.get("goal.as-of", text.format(calendar.today())),
                "frontTitle", text.get("goal.list"),
                "front", goalTables(goals),
                "bars", List.of(),
                "parts", List.of())));
    }

    private PdfSheet sheet(Map<String, Object> body) {
        Locale language = LocaleContextHolder.getLocale();
        Map<String, Object> values = new HashMap<>(body);
        values.put("language", language.getLanguage());
        values.put("title", text.get("report.title", community.name()));
        values.put("colour", community.onPaper().hex());
        values.put("owner", community.name());
        values.put("logo", logos.asAddress(community.logo()));
        return new PdfSheet("report/report-paper", values, language, UUID.randomUUID(), clock.instant());
    }

    private Table statuses(ExecutiveSummary summary) {
        String counts = summary.counts().entrySet().stream()
                .map(it -> text.format(it.getKey()) + ": " + it.getValue())
                .collect(Collectors.joining(" · "));
        return table(
                text.get("report.statuses"),
                List.of("initiative", "phase", "status", "main-reason"),
                rows(
                        summary.lines(),
                        it -> row(
                                it.initiative().name(),
                                text.stage(it.initiative()),
                                it.health().overall(),
                                content.mainReason(it.health()))),
                counts.isEmpty() ? text.get("report.empty") : counts);
    }

    private Table totals(ExecutiveSummary summary, ReportSection section, List<Health.Money> totals, String note) {
        String surpluses = summary.surpluses(totals).entrySet().stream()
                .map(it -> " " + text.get("report.totals.surplus", text.format(it.getValue()), it.getKey()))
                .collect(Collectors.joining());
        return table(
                title(section, summary.year()),
                section.columns(),
                ReportRows.money(totals),
                totals.isEmpty() ? text.get("report.totals.none") : (note + surpluses).strip());
    }

    private String title(ReportSection section, int year) {
        return switch (section) {
            case YEAR_MONEY -> text.get("report.money.year", String.valueOf(year));
            case BUDGET_LINES -> text.get("report.budget-lines.year", String.valueOf(year));
            case MONEY -> text.get("report.money.all");
            default -> text.get(section.titleKey());
        };
    }

    private Table pending(ExecutiveSummary summary) {
        int count = summary.pending().size();
        return table(
                text.get(ReportSection.PENDING.titleKey()),
                List.of("matter", "initiative", "forum", "due"),
                rows(
                        summary.pending().subList(0, Math.min(URGENT, count)),
                        it -> row(it.title(), summary.initiativeOf(it), it.forum(), it.due())),
                count > URGENT
                        ? text.get("report.pending.more", count - URGENT)
                        : count == 0 ? text.get("report.pending.none") : "");
    }

    private Bar bar(FundingBar bar) {
        return new Bar(
                bar.initiative(),
                Math.min(100, bar.percent()),
                text.get("report.bar", bar.percent(), text.format(bar.needed()), bar.currency()));
    }

    private Part part(Chapter chapter, int year) {
        Cockpit.Line line = chapter.line();
        InitiativeList.Row initiative = line.initiative();
        String note = Stream.of(
                        initiative.reference(),
                        text.stage(initiative),
                        line.lateBy() == 0 ? "" : text.get("portfolio.cockpit.late", line.lateBy()),
                        initiative.phase() == null ? "" : planMoved.said(initiative, initiative.phase()),
                        chapter.changed() ? text.get("integrity.warning.short") : "")
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(" · "));
        boolean created = line.stations().stream().allMatch(it -> it.reached() != null);
        List<Table> tables = ORDER.stream()
                .filter(it -> it != ReportSection.MILESTONES || !created)
                .filter(it ->
                        it != ReportSection.YEAR_MONEY || initiative.status().open())
                .map(it -> table(title(it, year), it.columns(), content.of(it, chapter), note(it, chapter)))
                .filter(it -> !it.rows().isEmpty())
                .toList();
        Level overall = line.health().overall();
        return new Part(initiative.name(), cell(overall), note, tables);
    }

    private List<Table> goalTables(List<GoalProgress> goals) {
        String note = text.get(goals.isEmpty() ? "goal.none" : "goal.scope");
        Table overview = table(text.get("goal.progress"), GoalRows.PROGRESS, goalRows.progress(goals), note);
        Stream<Table> work = goals.stream()
                .filter(it -> !it.work().isEmpty())
                .map(it -> table(goalRows.label(it), GoalRows.WORK, goalRows.work(it), ""));
        return Stream.concat(Stream.of(overview), work).toList();
    }

    private String note(ReportSection section, Chapter chapter) {
        RunningYear running = chapter.year();
        if (section == ReportSection.PLAN && running != null) {
            return text.get(
                    "report.plan.note",
                    String.valueOf(running.year().number()),
                    running.done(),
                    running.actions().size());
        }
        return section == ReportSection.MILESTONES
                ? Stream.of(Phase.values())
                        .map(it -> it.milestone() + ": " + text.get("Phase." + it))
                        .collect(Collectors.joining(" · "))
                : "";
    }

    /** Leaves out the columns that are blank in every row. */
    private Table table(String title, List<String> columns, List<List<Object>> rows, String note) {
        List<Integer> used = IntStream.range(0, columns.size())
                .filter(i -> rows.stream().anyMatch(it -> !it.get(i).equals(ReportRows.BLANK)))
                .boxed()
                .toList();
        List<Cell> headings = used.stream()
                .map(i -> new Cell(
                        text.heading(columns.get(i)),
                        rows.stream().anyMatch(it -> it.get(i) instanceof Number) ? "num" : ""))
                .toList();
        return new Table(
                title,
                headings,
                rows.stream()
                        .map(it -> used.stream().map(it::get).map(this::cell).toList())
                        .toList(),
                note);
    }

    private Cell cell(Object value) {
        if (value instanceof Level level) {
            return new Cell(text.format(level), "level " + level);
        }
        return new Cell(text.format(value), value instanceof Number ? "num" : "");
    }
}
