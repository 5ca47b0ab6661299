package org.hito.council.minutes;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which agenda item asks a council to approve which draft minutes. */
@Component
public class MinutesApprovalTable {

    /** @param voting the session has reached this agenda item */
    record ScheduledApproval(Instant planned, boolean voting) {}

    private static final Rows<ScheduledApproval> AHEAD = Rows.of(ScheduledApproval.class);

    private final JdbcClient jdbc;

    MinutesApprovalTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(UUID item, UUID minutes) {
        jdbc.sql("INSERT INTO council_minutes_point (item, minutes) VALUES (?, ?)")
                .params(item, minutes)
                .update();
    }

    /** @param carried the round that approved the minutes, or null */
    public void end(UUID item, @Nullable UUID carried) {
        jdbc.sql("UPDATE council_minutes_point SET open = false, round = ? WHERE item = ?")
                .param(carried)
                .param(item)
                .update();
    }

    /** Returns the minutes that an undecided matter asks to approve. */
    public Optional<UUID> minutes(UUID item) {
        return jdbc.sql("SELECT minutes FROM council_minutes_point WHERE item = ? AND open")
                .param(item)
                .query(UUID.class)
                .optional();
    }

    /** Returns the undecided matter that asks to approve these minutes. */
    public Optional<UUID> item(UUID minutes) {
        return jdbc.sql("SELECT item FROM council_minutes_point WHERE minutes = ? AND open")
                .param(minutes)
                .query(UUID.class)
                .optional();
    }

    /** The session that has the minutes on its agenda and has not decided on them. */
    Optional<ScheduledApproval> scheduledApproval(UUID minutes) {
        return RequestCache.read(
                new ScheduledApprovalKey(minutes),
                () -> jdbc.sql("""
                        SELECT s.planned, p.status = 'OPEN' AS voting FROM council_minutes_point m
                        JOIN council_session_point p ON p.item = m.item AND p.status IN ('WAITING', 'OPEN')
                        JOIN council_session s ON s.id = p.session WHERE m.minutes = ? AND m.open
                        """).param(minutes).query(AHEAD).optional());
    }

    private record ScheduledApprovalKey(UUID minutes) {}
}
