package org.hito.results.change;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Stores proposed baseline changes. Anyone who may see the indicator may read them. */
@Component
public class BaselineChanges {

    private static final Rows<BaselineChange> ROW = Rows.of(BaselineChange.class);
    private static final String SELECT = "SELECT *, baseline AS baseline_value FROM results_baseline_change ";

    private final JdbcClient jdbc;
    private final JsonMapper json;

    BaselineChanges(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Returns the proposal that awaits the council's decision; empty once the initiative is closed. */
    public Optional<BaselineChange> pending(UUID indicator) {
        return RequestCache.read(new Pending(indicator), () -> readPending(indicator));
    }

    private record Pending(UUID indicator) {}

    private Optional<BaselineChange> readPending(UUID indicator) {
        return jdbc.sql(SELECT + """
                                c WHERE c.indicator = ? AND c.status = 'PENDING' AND NOT EXISTS (
                                  SELECT 1 FROM results_indicator i JOIN initiative_view n ON n.id = i.initiative
                                  WHERE i.id = c.indicator AND n.status = 'CLOSED')
                                """).param(indicator).query(ROW).optional();
    }

    /** Whether the council was ever asked about the indicator. */
    boolean exist(UUID indicator) {
        return !jdbc.sql(SELECT + "WHERE indicator = ?")
                .param(indicator)
                .query(ROW)
                .list()
                .isEmpty();
    }

    Optional<BaselineChange> ofItem(UUID item) {
        return jdbc.sql(SELECT + "WHERE item = ?").param(item).query(ROW).optional();
    }

    void add(BaselineChange it, UUID by, Instant now) {
        jdbc.sql("""
                        INSERT INTO results_baseline_change (id, indicator, baseline, baseline_on, baseline_source, targets, grounds,
                          item, status, asked_by, asked_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        it.id(),
                        it.indicator(),
                        it.baseline().value(),
                        it.baseline().on(),
                        it.baseline().source(),
                        json.writeValueAsString(it.targets()),
                        it.grounds(),
                        it.item(),
                        it.status().name(),
                        by,
                        Timestamp.from(now))
                .update();
    }

    void decide(UUID id, BaselineChange.Status status) {
        jdbc.sql("UPDATE results_baseline_change SET status = ? WHERE id = ?")
                .params(status.name(), id)
                .update();
    }
}
