package org.hito.annulment;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.Amendable;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.Comparison;
import org.hito.audit.record.AuditedRows;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores annulments, which mark records as entered by mistake, and writes their audit entries. The row of an annulled
 * financial entry is never changed, so it still matches its original audit entry.
 */
@Component
public class Annulments {

    /** The name of the comparisons of annulments. */
    public static final String COMPARISON = "annulment";

    /** The audit field with the title of a record whose row is deleted. */
    public static final String TITLE = "recordTitle";

    /** The audit field with the id of the annulled record. */
    public static final String RECORD = "annulled";

    private static final Rows<Annulment> ROW = Rows.of(Annulment.class);

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    Annulments(JdbcClient jdbc, AuditLog auditLog, CurrentUser currentUser, Clock clock) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** An SQL condition that the record with the id in this column is not annulled. */
    public static String notAnnulled(String type, String column) {
        return "(SELECT true FROM annulment gone WHERE gone.record = %s AND gone.type = '%s') IS NULL"
                .formatted(column, type);
    }

    /**
     * Compares the annulments of a type with their audit entries. The type's declaration adds it.
     *
     * @param page the page that warns of a difference, such as {@code /charges/{id}}
     * @param field the audit field with the id of that page
     * @param records SQL that selects {@code id}, and the id of the page as {@code page}, for each record
     */
    public static Comparison comparison(
            AuditedRows rows, String type, String event, String page, String field, String records) {
        String query = """
                SELECT a.record AS annulled, a.initiative, r.page AS "%s", a.grounds, a.replaced_by AS "replacedBy",
                  a.at AS "annulledAt", a.person AS actor
                FROM annulment a JOIN (%s) r ON r.id = a.record WHERE a.type = '%s'
                """.formatted(field, records, type);
        return new Comparison(
                COMPARISON,
                Set.of(event),
                List.of(RECORD, field),
                List.of("grounds", "replacedBy", "annulledAt", Comparison.AUTHOR),
                Comparison.Match.LAST,
                rows.of(page, '"' + field + '"', query),
                Comparison.Reading::unlessErased);
    }

    /** The same for a type whose annulled rows are deleted. Its declaration need not add it. */
    public static Comparison comparison(AuditedRows rows, Amendable records) {
        String query = """
                SELECT record AS annulled, initiative, title AS "recordTitle", grounds, at AS "annulledAt", person AS actor
                FROM annulment WHERE type = '%s'
                """.formatted(records.name());
        return new Comparison(
                        "annulled-record",
                        Set.of(records.annulled()),
                        List.of(RECORD),
                        List.of(TITLE, "grounds", "annulledAt", Comparison.AUTHOR),
                        Comparison.Match.LAST,
                        rows.of("/records/" + records.name() + "/{id}", RECORD, query),
                        Comparison.Reading::unlessErased)
                .since(TITLE, "grounds")
                .alwaysEntered();
    }

    /** Returns the annulments in an initiative, or outside all initiatives, newest first. An empty type matches all types. */
    public PageOf<Annulment> page(@Nullable UUID initiative, String type, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<Annulment> rows = jdbc.sql("""
                        SELECT *, record AS id FROM annulment
                        WHERE (initiative = :initiative::uuid OR initiative IS NULL AND :initiative::uuid IS NULL)
                          AND :type IN ('', type)
                          AND (:id::uuid IS NULL OR (at, record) < (:at::timestamptz, :id::uuid))
                        ORDER BY at DESC, record DESC LIMIT :rows
                        """)
                .param("initiative", initiative)
                .param("type", type)
                .param("at", cursor == null ? null : Timestamp.from(cursor.instant(0)))
                .param("id", cursor == null ? null : cursor.id(1))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.at(), it.id()));
    }

    public Optional<Annulment> find(String type, UUID id) {
        return RequestCache.read(
                new CacheKey(type, id),
                () -> jdbc.sql("SELECT *, record AS id FROM annulment WHERE record = ? AND type = ?")
                        .params(id, type)
                        .query(ROW)
                        .optional());
    }

    private record CacheKey(String type, UUID id) {}

    /** The types under which a record with this id was annulled. */
    List<String> types(UUID id) {
        return jdbc.sql("SELECT type FROM annulment WHERE record = ?").param(id).query(String.class).list().stream()
                .map(String::valueOf)
                .toList();
    }

    /** The annulment of the record that this one corrects. */
    public Optional<Annulment> replacedBy(UUID id) {
        return jdbc.sql("SELECT *, record AS id FROM annulment WHERE replaced_by = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /**
     * Annuls a record.
     *
     * @param entry the type's own audit entry, to which the annulment is added. Its stream names the initiative
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(String type, UUID id, String grounds, @Nullable UUID replacedBy, AuditEntry entry) {
        add(type, Map.of(id, entry), grounds, replacedBy);
    }

    /** Annuls many records with one statement. Each id has its audit entry. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void addAll(String type, Map<UUID, AuditEntry> entries, String grounds) {
        add(type, entries, grounds, null);
    }

    private void add(String type, Map<UUID, AuditEntry> entries, String grounds, @Nullable UUID replacedBy) {
        Instant now = clock.instant();
        jdbc.sql("""
                        INSERT INTO annulment (type, grounds, replaced_by, person, at, record, initiative, title)
                        SELECT ?, ?, ?::uuid, ?, ?::timestamptz, * FROM unnest(?::uuid[], ?::uuid[], ?::text[])
                        """)
                .params(type, grounds)
                .param(replacedBy)
                .params(currentUser.person(), Timestamp.from(now))
                .param(entries.keySet().toArray(UUID[]::new))
                .param(entries.values().stream()
                        .map(it -> it.stream().initiative().orElse(null))
                        .toArray(UUID[]::new))
                .param(entries.values().stream()
                        .map(it -> Objects.toString(it.data().get(TITLE), null))
                        .toArray(String[]::new))
                .update();
        entries.forEach((id, entry) -> auditLog.record(entry.with(RECORD, id.toString())
                .with("grounds", grounds)
                .with("replacedBy", Objects.toString(replacedBy, null))
                .with("annulledAt", now.toString())));
    }

    /** Deletes the annulments of records whose rows are being deleted. The caller logs that. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void delete(List<UUID> records) {
        jdbc.sql("DELETE FROM annulment WHERE record = ANY (?)")
                .param(records.toArray(UUID[]::new))
                .update();
    }

    /** The SQL condition that a record was annulled after a moment. */
    public static String annulledAfter(String type, String column, String moment) {
        return "EXISTS (SELECT 1 FROM annulment a WHERE a.record = %s AND a.type = '%s' AND a.at > %s)"
                .formatted(column, type, moment);
    }
}
