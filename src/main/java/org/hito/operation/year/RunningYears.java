package org.hito.operation.year;

import static java.util.stream.Collectors.toMap;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.RequestCache;
import org.hito.platform.Rows;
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

    RunningYears(JdbcClient jdbc, YearActions actions, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.actions = actions;
        this.calendar = calendar;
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
