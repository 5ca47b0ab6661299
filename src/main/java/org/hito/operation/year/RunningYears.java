package org.hito.operation.year;

import static java.util.stream.Collectors.toMap;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the current operating year of several initiatives at once. The caller checks who may read them. */
@Component
public class RunningYears {

    private static final Rows<OperatingYear> ROW = Rows.of(OperatingYear.class);
    private static final String SELECT = "SELECT *, year AS number FROM operation_year WHERE initiative = ANY (?) AND ";

    private final JdbcClient jdbc;
    private final YearActions actions;
    private final CommunityCalendar calendar;
    private final FormEntries entries;

    RunningYears(JdbcClient jdbc, YearActions actions, CommunityCalendar calendar, FormEntries entries) {
        this.jdbc = jdbc;
        this.actions = actions;
        this.calendar = calendar;
        this.entries = entries;
    }

    /** By initiative. An initiative without a running year is left out. */
    public Map<UUID, RunningYear> of(Collection<UUID> initiatives) {
        return RequestCache.read(new Key(Set.copyOf(initiatives)), () -> load(initiatives));
    }

    private record Key(Set<UUID> initiatives) {}

    /** The year that a report about a calendar year shows: that one if its plan was approved, or else an earlier one that still runs. */
    public Map<UUID, RunningYear> in(Collection<UUID> initiatives, int number) {
        Map<UUID, RunningYear> years = new HashMap<>(of(initiatives));
        years.values()
                .removeIf(it ->
                        it.year().number() > number && number < calendar.today().getYear());
        years.putAll(withActions(jdbc.sql(SELECT + "year = ? AND approved_at IS NOT NULL")
                .param(initiatives.toArray(UUID[]::new))
                .param(number)
                .query(ROW)
                .list()));
        return years;
    }

    /** Adds the progress of the last reporting period that had ended by a day, if it was reported after that day. */
    public RunningYear withLateReport(RunningYear onDay, LocalDate day) {
        OperatingYear year = onDay.year();
        List<FormEntry> reports = entries.about(year.id().toString()).stream()
                .filter(it -> it.form().equals("report-quarter"))
                .toList();
        Map<String, Integer> reported = new HashMap<>();
        for (int i = 0; i < reports.size(); i++) {
            if (!year.period(i).lastDay(year.number()).isAfter(day)
                    && calendar.dayOf(reports.get(i).at()).isAfter(day)) {
                reports.get(i)
                        .data()
                        .path("actions")
                        .forEach(row -> reported.put(
                                row.path("name").asString(""),
                                row.path("progress").asInt(0)));
            }
        }
        return new RunningYear(
                year,
                onDay.actions().stream()
                        .map(it -> it.progressed(reported.getOrDefault(it.name(), it.progress()), null))
                        .toList());
    }

    private Map<UUID, RunningYear> load(Collection<UUID> initiatives) {
        return withActions(jdbc
                .sql(SELECT + "status <> 'CLOSED'")
                .param(initiatives.toArray(UUID[]::new))
                .query(ROW)
                .list()
                .stream()
                .collect(Collectors.groupingBy(OperatingYear::initiative))
                .values()
                .stream()
                .flatMap(open -> OperatingYear.running(open, calendar.today()).stream())
                .toList());
    }

    private Map<UUID, RunningYear> withActions(List<OperatingYear> years) {
        if (years.isEmpty()) {
            return Map.of();
        }
        Map<UUID, List<YearAction>> plans =
                actions.of(years.stream().map(OperatingYear::id).toList());
        return years.stream()
                .collect(toMap(
                        OperatingYear::initiative, it -> new RunningYear(it, plans.getOrDefault(it.id(), List.of()))));
    }
}
