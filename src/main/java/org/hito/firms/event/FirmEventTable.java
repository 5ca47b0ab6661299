package org.hito.firms.event;

import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to firm events. */
@Component
class FirmEventTable {

    static final String INITIATIVE = "SELECT initiative FROM encounter WHERE id = :id";

    private static final Rows<FirmEvent> ROW = Rows.of(FirmEvent.class);

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    FirmEventTable(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    void add(FirmEvent it) {
        jdbc.sql("""
                        INSERT INTO encounter (id, initiative, kind, name, purpose, rules, agenda, place, first_day, last_day, status,
                          person, at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.initiative())
                .param(it.kind().name())
                .param(it.name())
                .param(it.purpose())
                .param(it.rules())
                .param(it.agenda())
                .param(it.place())
                .param(it.firstDay())
                .param(it.lastDay())
                .param(it.status().name())
                .param(it.person())
                .param(Timestamp.from(it.at()))
                .update();
    }

    Optional<FirmEvent> find(UUID id) {
        return RequestCache.read(
                new Known(id),
                () -> jdbc.sql("SELECT * FROM encounter WHERE id = ?")
                        .param(id)
                        .query(ROW)
                        .optional());
    }

    private record Known(UUID id) {}

    /** Returns the names by id. */
    Map<UUID, String> names(Collection<UUID> ids) {
        return RequestCache.read(
                new NamesOf(Set.copyOf(ids)),
                () -> jdbc
                        .sql("SELECT id, name FROM encounter WHERE id = ANY (?)")
                        .param(ids.toArray(UUID[]::new))
                        .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getString(2)))
                        .list()
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private record NamesOf(Set<UUID> ids) {}

    /** Locks the event, so that changes to its guests happen one at a time. */
    FirmEvent lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return jdbc.sql("SELECT * FROM encounter WHERE id = ?")
                .param(id)
                .query(ROW)
                .single();
    }

    /** Sorted by start date, latest first. */
    List<FirmEvent> of(UUID initiative) {
        return jdbc.sql("SELECT * FROM encounter WHERE initiative = ? ORDER BY first_day DESC, at DESC, id")
                .param(initiative)
                .query(ROW)
                .list();
    }

    List<FirmEvent> organised(UUID person, LocalDate from, LocalDate to) {
        return jdbc.sql("""
                        SELECT e.* FROM encounter e WHERE e.first_day <= :to AND e.last_day >= :from AND EXISTS (
                          SELECT 1 FROM hito_past.team_today t WHERE t.initiative = e.initiative AND t.person = :person AND t.role <> 'SECRETARY')
                        ORDER BY e.first_day, e.at, e.id
                        """)
                .param("person", person)
                .param("from", from)
                .param("to", to)
                .query(ROW)
                .list();
    }

    /** Whether it has an agreed contact or a sale. */
    boolean hasResults(UUID id) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM encounter_deal WHERE encounter = :id)
                          OR EXISTS (SELECT 1 FROM encounter_contact WHERE encounter = :id)
                        """).param("id", id).query(Boolean.class).single();
    }

    void change(FirmEvent it) {
        jdbc.sql("""
                        UPDATE encounter SET name = ?, purpose = ?, rules = ?, agenda = ?, place = ?, first_day = ?, last_day = ?
                        WHERE id = ?
                        """)
                .param(it.name())
                .param(it.purpose())
                .param(it.rules())
                .param(it.agenda())
                .param(it.place())
                .param(it.firstDay())
                .param(it.lastDay())
                .param(it.id())
                .update();
    }

    void conclude(UUID id, FirmEventStatus status, String summary) {
        jdbc.sql("UPDATE encounter SET status = ?, summary = ? WHERE id = ?")
                .params(status.name(), summary, id)
                .update();
    }

    void incrementTimesAsked(UUID id) {
        jdbc.sql("UPDATE encounter SET times_asked = times_asked + 1 WHERE id = ?")
                .param(id)
                .update();
    }
}
