package org.hito.dashboard.status;

import static java.util.stream.Collectors.groupingBy;

import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.dashboard.status.StatusFacts.OverdueTask;
import org.hito.finance.totals.FundingSummaries;
import org.hito.finance.totals.FundingSummary;
import org.hito.initiative.Initiative;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.operation.year.YearModel;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.ReadOnce;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.RunningProject;
import org.hito.project.register.RunningProjects;
import org.hito.results.reading.ReadIndicator;
import org.hito.results.reading.ReadIndicators;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the facts of any number of initiatives, with one statement per kind of record. */
@Component
class StatusFactsLoader {

    private final RunningYears years;
    private final ReadIndicators indicators;
    private final FundingSummaries funding;
    private final RunningProjects projects;
    private final JdbcClient jdbc;
    private final CommunityCalendar calendar;

    StatusFactsLoader(
            RunningYears years,
            ReadIndicators indicators,
            FundingSummaries funding,
            RunningProjects projects,
            JdbcClient jdbc,
            CommunityCalendar calendar) {
        this.years = years;
        this.indicators = indicators;
        this.funding = funding;
        this.projects = projects;
        this.jdbc = jdbc;
        this.calendar = calendar;
    }

    List<StatusFacts> load(List<Initiative> initiatives) {
        return ReadOnce.read(
                new Key(initiatives.stream().map(Initiative::id).sorted().toList()), () -> read(initiatives));
    }

    private record Key(List<UUID> initiatives) {}

    private List<StatusFacts> read(List<Initiative> initiatives) {
        List<UUID> open = initiatives.stream()
                .filter(it -> it.status().open())
                .map(Initiative::id)
                .toList();
        Map<UUID, RunningYear> yearOf = years.of(open);
        Map<UUID, List<ReadIndicator>> indicatorsOf = indicators.latest(open);
        List<RunningProject> running = projects.of(open);
        Map<UUID, List<RunningProject>> projectsOf = running.stream().collect(groupingBy(RunningProject::initiative));
        Map<UUID, FundingSummary> fundingOf =
                funding.of(initiatives.stream().map(Initiative::id).toList());
        Map<UUID, List<OverdueTask>> tasksOf = yearOf.isEmpty() && running.isEmpty() ? Map.of() : overdueTasks(open);
        return initiatives.stream()
                .map(it -> new StatusFacts(
                        it,
                        yearOf.get(it.id()),
                        indicatorsOf.getOrDefault(it.id(), List.of()),
                        Objects.requireNonNull(fundingOf.get(it.id())),
                        projectsOf.getOrDefault(it.id(), List.of()),
                        tasksOf.getOrDefault(it.id(), List.of())))
                .toList();
    }

    private Map<UUID, List<OverdueTask>> overdueTasks(List<UUID> initiatives) {
        return jdbc
                .sql(
                        """
                        SELECT initiative, project, element, due FROM inbox_task_view
                        WHERE initiative = ANY (?) AND state = 'OPEN' AND NOT held AND due < ? AND process IN (?, ?, ?, ?)
                        ORDER BY due, id
                        """)
                .param(initiatives.toArray(UUID[]::new))
                .param(Timestamp.from(calendar.startOf(calendar.today())))
                .params(YearModel.ID, ProjectModels.GATING, ProjectModels.STAGE, ProjectModels.GATE)
                .query((row, n) -> new OverdueTask(
                        row.getObject("initiative", UUID.class),
                        row.getObject("project", UUID.class),
                        row.getString("element"),
                        calendar.dayOf(row.getTimestamp("due").toInstant())))
                .list()
                .stream()
                .collect(groupingBy(OverdueTask::initiative));
    }
}
