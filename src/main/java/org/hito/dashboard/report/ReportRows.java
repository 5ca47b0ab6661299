package org.hito.dashboard.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.hito.council.item.ItemTitles;
import org.hito.dashboard.MilestoneSlippage;
import org.hito.dashboard.status.Health;
import org.hito.dashboard.timeline.Timeline;
import org.hito.finance.totals.BudgetLineTotal;
import org.hito.initiative.Phase;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.MilestonePlan.Move;
import org.hito.initiative.schedule.Outlook.Basis;
import org.hito.initiative.schedule.Outlook.MilestoneForecast;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.organisation.register.FirmSize;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.ProjectSummary;
import org.hito.results.indicator.Baseline;
import org.hito.results.indicator.Target;
import org.hito.results.measurement.Measurement;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Builds the rows of each table ({@link ReportSection}) of the management report. The PDF and the workbook both use them, so
 * they cannot disagree.
 */
@Component
class ReportRows {

    static final String BLANK = "";

    private final ReportText text;
    private final MilestoneSlippage milestoneSlippage;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;
    private final ClosureOutcomes outcomes;

    ReportRows(
            ReportText text,
            MilestoneSlippage milestoneSlippage,
            ItemTitles titles,
            CommunityCalendar calendar,
            ClosureOutcomes outcomes) {
        this.text = text;
        this.milestoneSlippage = milestoneSlippage;
        this.titles = titles;
        this.calendar = calendar;
        this.outcomes = outcomes;
    }

    List<List<Object>> of(ReportSection section, ReportChapter reportChapter) {
        Timeline.Line line = reportChapter.line();
        if (!reportChapter.recorded() && (section == ReportSection.PROJECTS || section == ReportSection.FIRMS)) {
            List<Object> cells =
                    new ArrayList<>(Collections.nCopies(section.columns().size(), BLANK));
            cells.set(0, text.get("report.not-recorded"));
            return List.of(cells);
        }
        return switch (section) {
            case INITIATIVES -> List.of(initiative(line));
            case MILESTONES -> rows(line.outlook().milestones(), it -> milestone(line, it));
            case PENDING -> rows(reportChapter.pending(), it -> row(it.title(), it.forum(), it.since(), it.due()));
            case MONEY -> rows(line.money(), it -> money(section, it));
            case YEAR_MONEY -> rows(reportChapter.funds().money(), it -> money(section, it));
            case BUDGET_LINES -> rows(reportChapter.funds().budgetLines(), this::budgetLine);
            case DECISIONS ->
                rows(
                        reportChapter.decisions(),
                        it -> row(
                                titles.say(it.title()),
                                text.get("status." + it.outcome()),
                                calendar.dayOf(it.decidedAt())));
            case STATUS -> rows(line.health().dimensions(), this::rating);
            case MOVED -> rows(line.health().rescheduled(), this::moved);
            case PLAN ->
                reportChapter.year() == null
                        ? List.of()
                        : plan(reportChapter.year(), line.health(), reportChapter.day());
            case INDICATORS -> rows(reportChapter.indicators(), it -> indicator(it, reportChapter.day()));
            case PROJECTS -> rows(reportChapter.projects(), it -> project(line, it));
            case FIRMS -> reportChapter.firms().isEmpty() ? List.of() : List.of(firms(reportChapter.firms()));
        };
    }

    static List<Object> money(ReportSection section, Health.Money it) {
        BigDecimal lacking = section == ReportSection.YEAR_MONEY ? it.gap() : it.missing();
        return row(
                it.currency(),
                it.needed(),
                it.pledged(),
                it.received(),
                it.spent(),
                it.needed() == null ? null : lacking,
                it.overdue(),
                it.projectFunds());
    }

    String mainReason(Health health) {
        List<Health.Reason> reasons = health.reasons();
        if (reasons.isEmpty() || health.restricted()) {
            return health.restricted() ? text.get("health.restricted") : BLANK;
        }
        return reasons.get(0).text() + (reasons.size() == 1 ? "" : " · " + text.get("health.more", reasons.size() - 1));
    }

    private List<Object> moved(Health.Rescheduled it) {
        return row(
                it.name(), it.firstDue(), it.due(), it.grounds() == null ? text.get("moved.no-grounds") : it.grounds());
    }

    /** Empty if no expense can have been withheld from the budget lines of these chapters. */
    String budgetLinesNote(List<ReportChapter> chapters) {
        return chapters.stream()
                        .anyMatch(it -> BudgetLineTotal.mayWithhold(it.funds().budgetLines()))
                ? text.get("funding.budget-lines.withheld")
                : BLANK;
    }

    private List<Object> budgetLine(BudgetLineTotal line) {
        return row(
                line.budgetLine() == null ? text.get("funding.budget-lines.none") : line.budgetLine(),
                line.currency(),
                line.operations(),
                line.projects());
    }

    private List<Object> initiative(Timeline.Line line) {
        InitiativeList.Row initiative = line.initiative();
        List<Object> cells = new ArrayList<>(row(initiative.reference(), text.stage(initiative)));
        MilestoneForecast next = line.outlook().next();
        if (next == null) {
            cells.addAll(row(null, null, null, null, null, null));
        } else {
            Phase phase = next.milestone().phase();
            Move move = milestoneSlippage.of(initiative, phase);
            cells.addAll(row(
                    phase, next.milestone().planned(), expected(next), line.lateBy(), move.from(), move.workingDays()));
        }
        cells.addAll(row(line.health().overall(), mainReason(line.health())));
        return cells;
    }

    private List<Object> milestone(Timeline.Line line, MilestoneForecast milestoneForecast) {
        Phase phase = milestoneForecast.milestone().phase();
        if (milestoneForecast.milestone().undocumented()) {
            return row(phase, null, null, null, null, null, text.get("platform.phase.undocumented"));
        }
        if (milestoneForecast.milestone().broughtIn()) {
            return row(
                    phase, null, null, milestoneForecast.reached(), null, null, text.get("platform.phase.elsewhere"));
        }
        Move move = milestoneSlippage.of(line.initiative(), phase);
        return row(
                phase,
                milestoneForecast.milestone().planned(),
                expected(milestoneForecast),
                milestoneForecast.reached(),
                move.from(),
                move.workingDays(),
                range(milestoneForecast.forecast()));
    }

    /** The expected date is only its middle. */
    private @Nullable String range(@Nullable DayRange it) {
        return it == null || it.earliest().equals(it.latest())
                ? null
                : text.get("report.range", text.format(it.earliest()), text.format(it.latest()));
    }

    /** A date, or the reason why there is none. */
    private @Nullable Object expected(MilestoneForecast milestoneForecast) {
        if (milestoneForecast.expected() != null || milestoneForecast.why() == null) {
            return milestoneForecast.expected();
        }
        return text.get(milestoneForecast.why() == Basis.NO_SESSION ? "report.no-session" : "report.no-date");
    }

    private List<Object> rating(Health.Rating rating) {
        List<String> reasons = new ArrayList<>();
        if (rating.restricted()) {
            reasons.add(text.get("health.restricted"));
        }
        rating.reasons().forEach(it -> reasons.add(it.text() + "."));
        return row(text.get("health.dimension." + rating.name()), rating.level(), String.join(" ", reasons));
    }

    private List<List<Object>> plan(RunningYear running, Health health, LocalDate day) {
        return rows(
                running.actions(),
                it -> row(it.name(), it.owner(), it.end(), it.progress(), state(running, it, health, day)));
    }

    private String state(RunningYear running, YearAction action, Health health, LocalDate day) {
        String state = text.get("report.action." + running.stateOf(action, day));
        boolean moved = health.rescheduled().stream()
                .anyMatch(it -> it.url().endsWith(action.id().toString()));
        return moved && !action.done() ? text.get("report.action.moved", state) : state;
    }

    private List<Object> indicator(RatedIndicator read, LocalDate day) {
        Baseline baseline = read.indicator().baseline();
        Measurement last = read.last();
        Target target = read.next(Objects.requireNonNullElse(read.endedOn(), day));
        return row(
                IndicatorChartBuilder.title(read),
                baseline == null ? null : baseline.value(),
                last == null ? null : last.value(),
                last == null ? null : last.on(),
                target == null ? null : target.value(),
                target == null ? null : target.by(),
                text.get(
                        read.reading() == Reading.NO_DATA && read.expected() != null
                                ? "report.reading.outdated"
                                : "status." + read.reading()));
    }

    private List<Object> project(Timeline.Line line, ProjectSummary project) {
        String settlement = line.initiative().status().open()
                ? null
                : outcomes.recordedOutcomeText(project.initiative(), project.id());
        return row(
                project.name(),
                text.get("ProjectStage." + project.stage()),
                settlement == null ? text.get("ProjectStatus." + project.status()) : settlement,
                project.budget().total(),
                project.budget().released(),
                project.budget().spent());
    }

    private static List<Object> firms(List<RegisteredParticipant> firms) {
        return row(
                firms.size(),
                count(firms, FirmSize.LARGE),
                count(firms, FirmSize.MEDIUM),
                count(firms, FirmSize.SMALL),
                count(firms, FirmSize.MICRO),
                count(firms, null),
                firms.stream().filter(it -> it.actor().anchor()).count());
    }

    private static long count(List<RegisteredParticipant> firms, @Nullable FirmSize size) {
        return firms.stream().filter(it -> it.actor().size() == size).count();
    }

    static <T> List<List<Object>> rows(List<T> records, Function<T, List<Object>> cells) {
        return records.stream().map(cells).toList();
    }

    static List<Object> row(@Nullable Object... cells) {
        return Arrays.stream(cells).map(it -> it == null ? BLANK : it).toList();
    }
}
