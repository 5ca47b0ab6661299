package org.hito.assurance.finding;

import java.sql.Date;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.RequestCache;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to findings and their steps. Rows are only inserted, never changed. */
@Component
class FindingTable {

    private static final Rows<Finding> ROW = Rows.of(Finding.class);

    private static final String SELECT = """
            SELECT f.id, f.number, f.title, f.words, f.entry, coalesce(h.owner, f.owner) AS owner, coalesce(h.due, f.due) AS due, f.writer,
              f.written_at, (SELECT coalesce(json_agg(json_build_object('act', s.act, 'words', s.words, 'person', s.person, 'at', s.at)
              ORDER BY s.ordinal), '[]') FROM finding_step s WHERE s.finding = f.id) AS steps
            FROM finding f
              LEFT JOIN LATERAL (SELECT owner, due FROM finding_handover WHERE finding = f.id ORDER BY ordinal DESC LIMIT 1) h ON true
            """;

    /** The condition that {@code :person} has to answer the finding {@code it}, or answered it. */
    static final String OWN = """
            coalesce((SELECT owner FROM finding_handover WHERE finding = it.id ORDER BY ordinal DESC LIMIT 1), it.owner) = :person
            OR EXISTS (SELECT 1 FROM finding_step s WHERE s.finding = it.id AND s.act = 'ANSWERED' AND s.person = :person)
            """;

    private final JdbcClient jdbc;

    FindingTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the next finding number. Other writers of a finding wait until this transaction ends. */
    int nextNumber() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('finding.number'))::text")
                .query(String.class)
                .single();
        return jdbc.sql("SELECT coalesce(max(number), 0) + 1 FROM finding")
                .query(Integer.class)
                .single();
    }

    void add(Finding it) {
        jdbc.sql("""
                        INSERT INTO finding (id, number, title, words, entry, owner, due, writer, written_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .param(it.id())
                .param(it.number())
                .param(it.title())
                .param(it.words())
                .param(it.entry())
                .param(it.owner())
                .param(Date.valueOf(it.due()))
                .param(it.writer())
                .param(Timestamp.from(it.writtenAt()))
                .update();
    }

    void add(Finding finding, Finding.Step step) {
        jdbc.sql("INSERT INTO finding_step (finding, ordinal, act, words, person, at) VALUES (?, ?, ?, ?, ?, ?)")
                .params(
                        finding.id(),
                        finding.steps().size() + 1,
                        step.act().name(),
                        step.words(),
                        step.person(),
                        Timestamp.from(step.at()))
                .update();
    }

    /** Locks the finding against concurrent reassignment until this transaction ends. */
    void lock(UUID finding) {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('finding:' || ?))::text")
                .param(finding.toString())
                .query(String.class)
                .single();
    }

    /** Stores a reassignment. */
    void reassign(UUID finding, UUID owner, LocalDate due, UUID by, Instant at) {
        jdbc.sql("""
                        INSERT INTO finding_handover (finding, ordinal, owner, due, given_by, at)
                        SELECT :finding, count(*) + 1, :owner, :due, :by, :at FROM finding_handover WHERE finding = :finding
                        """)
                .param("finding", finding)
                .param("owner", owner)
                .param("due", Date.valueOf(due))
                .param("by", by)
                .param("at", Timestamp.from(at))
                .update();
    }

    /** Whether the person was ever the finding's owner. */
    boolean wasGivenTo(UUID finding, UUID person) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM finding WHERE id = :finding AND owner = :person)
                          OR EXISTS (SELECT 1 FROM finding_handover WHERE finding = :finding AND owner = :person)
                        """)
                .param("finding", finding)
                .param("person", person)
                .query(Boolean.class)
                .single();
    }

    /** All that are not closed, the oldest first. */
    List<Finding> open() {
        return RequestCache.read(new Open(), this::readOpen);
    }

    private record Open() {}

    private List<Finding> readOpen() {
        return jdbc.sql(SELECT + """
                         WHERE NOT EXISTS (SELECT 1 FROM finding_step c WHERE c.finding = f.id AND c.act = 'CLOSED') ORDER BY f.number
                        """).query(ROW).list();
    }

    /** By id. */
    Map<UUID, String> titles(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, title FROM finding WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Optional<Finding> find(UUID id) {
        return jdbc.sql(SELECT + " WHERE f.id = ?").param(id).query(ROW).optional();
    }

    List<Finding> about(String entry) {
        return jdbc.sql(SELECT + " WHERE f.entry = ? ORDER BY f.number")
                .param(entry)
                .query(ROW)
                .list();
    }

    /**
     * Newest first.
     *
     * @param owner only findings that this person owns or has answered, or null for all
     */
    PageOf<Finding> page(@Nullable UUID owner, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 1);
        List<Finding> rows = jdbc.sql(SELECT + """
                         WHERE (:owner::uuid IS NULL OR coalesce(h.owner, f.owner) = :owner::uuid OR EXISTS (SELECT 1 FROM finding_step a
                           WHERE a.finding = f.id AND a.act = 'ANSWERED' AND a.person = :owner::uuid)) AND f.number < :before
                        ORDER BY f.number DESC LIMIT :rows
                        """)
                .param("owner", owner)
                .param("before", cursor == null ? Integer.MAX_VALUE : cursor.number(0))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.number()));
    }

    /** The same findings for the list page, with the columns {@code owner_name} and {@code status}. */
    SqlSource<Finding> source(@Nullable UUID owner) {
        String select = """
                SELECT it.*, (SELECT display_name FROM person_view p WHERE p.id = it.owner) AS owner_name,
                  coalesce((SELECT replace(act, 'RETURNED', 'OPEN') FROM finding_step s WHERE s.finding = it.id
                    ORDER BY ordinal DESC LIMIT 1), 'OPEN') AS status
                FROM (%s) it WHERE %s
                """.formatted(SELECT, owner == null ? "true" : OWN);
        return SqlSource.of(jdbc, select, ROW).param("person", owner).descending(SortKey.number("number"));
    }
}
