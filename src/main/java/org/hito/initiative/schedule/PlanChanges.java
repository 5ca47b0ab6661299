package org.hito.initiative.schedule;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.MilestonePlan.Move;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores every change of a milestone's planned date, so that the original plan stays visible. */
@Component
public class PlanChanges {

    /** @param person null if no user made the change */
    public record PlanChange(
            UUID initiative,
            Phase phase,
            LocalDate before,
            LocalDate after,
            @Nullable UUID person,
            Instant at) {}

    private final JdbcClient jdbc;

    PlanChanges(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void store(UUID initiative, Move move, @Nullable UUID person, Instant at) {
        jdbc.sql("""
                        INSERT INTO initiative_plan_change (initiative, phase, day_before, day_after, person, at)
                        VALUES (:initiative, :phase, :before, :after, :person, :at)
                        """)
                .param("initiative", initiative)
                .param("phase", move.phase().name())
                .param("before", move.from())
                .param("after", move.to())
                .param("person", person)
                .param("at", Timestamp.from(at))
                .update();
    }

    /** Oldest first. */
    public Map<UUID, List<PlanChange>> of(Collection<UUID> initiatives) {
        return jdbc
                .sql("SELECT *, day_before AS before, day_after AS after FROM initiative_plan_change"
                        + " WHERE initiative = ANY (?) ORDER BY id")
                .param(initiatives.toArray(UUID[]::new))
                .query(Rows.of(PlanChange.class))
                .list()
                .stream()
                .collect(Collectors.groupingBy(PlanChange::initiative));
    }
}
