package org.hito.dashboard.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.dashboard.goal.GoalReport;
import org.hito.dashboard.timeline.Timeline;
import org.hito.initiative.list.InitiativeList;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.query.VisibleYears;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.register.ProjectList;
import org.hito.results.reading.RatedIndicator;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Loads the report's data as the current user may read them. Initiatives with the worst status come first. */
@Component
public class ReportLoader {

    /** @param complete false if the filter matches more initiatives than the summary covers */
    public record Preview(
            ExecutiveSummary summary,
            ReportAchievements achievements,
            Map<UUID, List<RatedIndicator>> indicators,
            List<GoalProgress> goals,
            boolean complete) {}

    private record Loaded(ExecutiveSummary summary, ReportAchievements achievements, PeriodStates.PeriodState state) {}

    private static final int BATCH = 50;

    /** The percentage of the progress bar that loading takes. */
    static final int LOADED = 30;

    private final Timeline timeline;
    private final PeriodStates states;
    private final ChapterLoader chapters;
    private final VisibleYears visibleYears;
    private final ProjectList projects;
    private final ReportProgress progress;
    private final AchievementLoader achievements;
    private final CommunityCalendar calendar;
    private final GoalReport goalReport;
    private final PeriodEnd periodEnd;

    ReportLoader(
            Timeline timeline,
            PeriodStates states,
            ChapterLoader chapters,
            VisibleYears visibleYears,
            ProjectList projects,
            ReportProgress progress,
            AchievementLoader achievements,
            CommunityCalendar calendar,
            GoalReport goalReport,
            PeriodEnd periodEnd) {
        this.timeline = timeline;
        this.states = states;
        this.chapters = chapters;
        this.visibleYears = visibleYears;
        this.projects = projects;
        this.progress = progress;
        this.achievements = achievements;
        this.calendar = calendar;
        this.goalReport = goalReport;
        this.periodEnd = periodEnd;
    }

    /** Summarises the first initiatives by name, so that a page stays fast with any number of them. */
    @Transactional(readOnly = true)
    public Preview preview(InitiativeList.Filter filter, int limit, ReportPeriod period) {
        PageOf<Timeline.Line> page = timeline.page(filter.forReport(), null, limit, Timeline.Pending.NONE);
        Loaded loaded = load(page.items(), period);
        return new Preview(
                loaded.summary(),
                loaded.achievements(),
                loaded.state().indicators(),
                goals(loaded, period),
                page.next() == null);
    }

    @Transactional(readOnly = true)
    public Report of(InitiativeList.Filter filter, ReportPeriod period, ReportPeriod decided) {
        Loaded loaded = load(
                PageOf.all(after -> timeline.page(filter.forReport(), after, PageLimit.MAX, Timeline.Pending.NONE))
                        .toList(),
                period);
        List<Timeline.Line> lines = loaded.summary().lines();
        List<ReportChapter> all = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += BATCH) {
            all.addAll(chapters.of(
                    lines.subList(i, Math.min(i + BATCH, lines.size())),
                    loaded.summary(),
                    loaded.state(),
                    period,
                    decided));
            progress.update(LOADED * all.size() / lines.size());
        }
        return new Report(period, decided, loaded.summary(), all, loaded.achievements(), goals(loaded, period));
    }

    private Loaded load(List<Timeline.Line> today, ReportPeriod period) {
        PeriodStates.PeriodState state = readable(states.of(today, period));
        List<Timeline.Line> sorted =
                state.lines().stream().sorted(ExecutiveSummary.WORST_FIRST).toList();
        ReportAchievements gains =
                achievements.of(sorted.stream().map(Timeline.Line::initiative).toList(), period);
        Set<UUID> gained = gains.initiatives().stream()
                .filter(ReportAchievements.Item::hasContent)
                .map(ReportAchievements.Item::id)
                .collect(Collectors.toSet());
        List<Timeline.Line> lines = sorted.stream()
                .filter(it -> !calendar.dayOf(it.initiative().registeredAt()).isAfter(period.to())
                        || !it.money().isEmpty()
                        || gained.contains(it.initiative().id())
                        || state.indicators().containsKey(it.initiative().id()))
                .toList();
        List<UUID> ids = PeriodStates.ids(lines);
        Map<UUID, YearFunds> funds = states.funds(ids, period);
        return new Loaded(
                new ExecutiveSummary(lines, state.pending(), period.year(), funds, results(ids, state, period)),
                gains.only(Set.copyOf(ids)),
                state);
    }

    private List<GoalProgress> goals(Loaded loaded, ReportPeriod period) {
        List<UUID> ids = PeriodStates.ids(loaded.summary().lines());
        return periodEnd
                .read(period, () -> goalReport.asOf(ids, loaded.state().dated()))
                .orElseGet(() -> goalReport.of(ids));
    }

    /** Without the plans from which the reader is recused. */
    private PeriodStates.PeriodState readable(PeriodStates.PeriodState state) {
        Map<UUID, RunningYear> years = new HashMap<>(state.years());
        years.keySet().retainAll(visibleYears.readableAmong(years.keySet()));
        return new PeriodStates.PeriodState(
                state.lines(), state.pending(), years, state.indicators(), state.recorded(), state.dated());
    }

    private Map<UUID, PeriodResults> results(List<UUID> ids, PeriodStates.PeriodState state, ReportPeriod period) {
        Map<UUID, Long> delivered =
                projects
                        .completed(
                                ids,
                                calendar.startOf(period.from()),
                                calendar.startOf(period.to().plusDays(1)))
                        .stream()
                        .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
        return ids.stream()
                .collect(Collectors.toMap(
                        it -> it,
                        it -> PeriodResults.of(
                                state.indicators().getOrDefault(it, List.of()),
                                state.years().get(it),
                                delivered.getOrDefault(it, 0L))));
    }
}
