package org.hito.operation.year;

import static java.util.stream.Collectors.toMap;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.platform.RequestCache;
import org.hito.platform.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads the current operating year of several initiatives at once. The caller checks who may read them. */
@Component
public class RunningYears {

    private final JdbcClient jdbc;
    private final YearActions actions;

    RunningYears(JdbcClient jdbc, YearActions actions) {
        this.jdbc = jdbc;
        this.actions = actions;
    }

    /** By initiative. An initiative without a running year is left out. */
    public Map<UUID, RunningYear> of(Collection<UUID> initiatives) {
        return RequestCache.read(new Key(Set.copyOf(initiatives)), () -> load(initiatives));
    }

    private record Key(Set<UUID> initiatives) {}

    private Map<UUID, RunningYear> load(Collection<UUID> initiatives) {
        List<OperatingYear> years = jdbc.sql(
                        "SELECT *, year AS number FROM operation_year WHERE initiative = ANY (?) AND status <> 'CLOSED'")
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(OperatingYear.class))
                .list();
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
