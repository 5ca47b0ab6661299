package org.hito.operation.founding;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores each {@link Founding}: the open or completed job of setting up an initiative's advisory council, director or
 * working groups.
 */
@Component
public class Foundings {

    private static final Rows<Founding> ROW = Rows.of(Founding.class);

    private final JdbcClient jdbc;

    Foundings(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public Founding get(UUID id) {
        return jdbc.sql("SELECT * FROM operation_founding WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound("problem.founding-not-found"));
    }

    List<Founding> of(UUID initiative) {
        return RequestCache.read(
                new Of(initiative),
                () -> jdbc.sql("SELECT * FROM operation_founding WHERE initiative = ? ORDER BY thing")
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record Of(UUID initiative) {}

    Optional<Founding> of(UUID initiative, Founded thing) {
        return of(initiative).stream().filter(it -> it.thing() == thing).findFirst();
    }

    /** The open initiatives that have named advisers but whose advisory council is not full on that day. */
    List<UUID> withoutAllAdvisers(LocalDate day) {
        return jdbc.sql("""
                        SELECT f.initiative FROM operation_founding f JOIN initiative_view i ON i.id = f.initiative
                        WHERE f.thing = 'ADVISERS' AND f.done_at IS NOT NULL AND i.status <> 'CLOSED'
                          AND (i.advisory_body IS NULL OR i.advisory_body NOT IN (
                            SELECT s.body FROM council_seat_view s
                            JOIN council_tenure_view t ON t.seat = s.id AND t.since <= :day AND (t.until IS NULL OR t.until >= :day)
                            GROUP BY s.body HAVING count(*) >= :advisers))
                        """)
                .param("day", day)
                .param("advisers", AdvisersDraft.ADVISERS)
                .query(UUID.class)
                .list();
    }

    /** Returns false if the initiative already has it. Of two concurrent calls, only one succeeds. */
    boolean add(Founding founding) {
        return jdbc.sql("""
                                INSERT INTO operation_founding (id, initiative, thing, opened_at, done_at)
                                VALUES (:id, :initiative, :thing, :opened, :done) ON CONFLICT DO NOTHING
                                """)
                        .param("id", founding.id())
                        .param("initiative", founding.initiative())
                        .param("thing", founding.thing().name())
                        .param("opened", Timestamp.from(founding.openedAt()))
                        .param("done", stamp(founding.doneAt()))
                        .update()
                == 1;
    }

    void done(UUID id, Instant at) {
        jdbc.sql("UPDATE operation_founding SET done_at = ? WHERE id = ?")
                .params(Timestamp.from(at), id)
                .update();
    }

    /** Deletes the open foundings and returns their ids. */
    List<UUID> dropOpen(UUID initiative) {
        return jdbc.sql("DELETE FROM operation_founding WHERE initiative = ? AND done_at IS NULL RETURNING id")
                .param(initiative)
                .query(UUID.class)
                .list();
    }

    /** Returns false if it is already open. Of two concurrent calls, only one succeeds. */
    boolean reopen(UUID id, Instant at) {
        return jdbc.sql(
                                "UPDATE operation_founding SET done_at = NULL, opened_at = ? WHERE id = ? AND done_at IS NOT NULL")
                        .params(Timestamp.from(at), id)
                        .update()
                == 1;
    }

    private static @Nullable Timestamp stamp(@Nullable Instant at) {
        return at == null ? null : Timestamp.from(at);
    }
}
