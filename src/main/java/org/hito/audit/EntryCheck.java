package org.hito.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.History.EntryRef;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks whether individual audit entries are unchanged, by the same rules as the full verification, so that pages agree
 * with it. Only {@link AuditLogVerifier} checks the links between entries.
 */
@Component
public class EntryCheck {

    private static final String ROWS = """
            SELECT e.stream, e.seq, e.event, e.at, e.actor_kind, e.actor, e.leaf, e.prev, e.hash, v.salt, v.data
            FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq)
            """;

    private final JdbcTemplate jdbc;
    private final JsonMapper json;

    EntryCheck(JdbcTemplate jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Returns the flaw of each changed entry. Intact entries are omitted. */
    public Map<EntryRef, Flaw> flaws(Collection<EntryRef> places) {
        if (places.isEmpty()) {
            return Map.of();
        }
        Map<EntryRef, Flaw> flaws = new HashMap<>();
        Map<String, ValueCheck> values = new TreeMap<>();
        jdbc.query(
                ROWS
                        + " WHERE (e.stream, e.seq) IN (SELECT * FROM unnest(?::text[], ?::bigint[])) ORDER BY e.stream, e.seq",
                row -> {
                    Flaw flaw = flaw(row, values.computeIfAbsent(row.getString("stream"), it -> new ValueCheck()));
                    if (flaw != null) {
                        flaws.put(new EntryRef(row.getString("stream"), row.getLong("seq")), flaw);
                    }
                },
                places.stream().map(EntryRef::stream).toArray(String[]::new),
                places.stream().map(EntryRef::seq).toArray(Long[]::new));
        Set<EntryRef> requested = new HashSet<>(places);
        values.forEach((stream, check) -> unexplained(stream, check).stream()
                .map(it -> new EntryRef(stream, it))
                .filter(requested::contains)
                .forEach(it -> flaws.putIfAbsent(it, Flaw.VALUE_MISSING)));
        return flaws;
    }

    /** The numbers of the later entries that record which values of this one were erased, and why. */
    public List<Long> erasures(EntryRef entryRef) {
        boolean whole = jdbc
                .query(
                        ROWS + " WHERE e.stream = ? AND e.seq = ? AND v.data IS NOT NULL",
                        (row, n) -> ValueCheck.hasNoErasure(
                                EntryRow.of(row, json).leaf(), row.getBytes("salt"), row.getString("data")),
                        entryRef.stream(),
                        entryRef.seq())
                .stream()
                .allMatch(it -> it);
        return whole
                ? List.of()
                : jdbc.queryForList(
                        """
                        SELECT e.seq FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.stream = ? AND e.seq > ? AND e.event = ? AND audit_readable(v.data) ->> 'entry' = ? ORDER BY e.seq
                        """,
                        Long.class,
                        entryRef.stream(),
                        entryRef.seq(),
                        LogAuditEvents.VALUE_ERASED,
                        String.valueOf(entryRef.seq()));
    }

    private @Nullable Flaw flaw(ResultSet row, ValueCheck values) throws SQLException {
        EntryRow entry = EntryRow.of(row, json);
        Flaw changed = values.of(entry.seq(), entry.leaf(), row.getBytes("salt"), row.getString("data"));
        List<Flaw> own = entry.flaws();
        return own.isEmpty() ? changed : own.get(0);
    }

    /** The entries that lack a value whose erasure no later entry of the stream records. */
    private List<Long> unexplained(String stream, ValueCheck values) {
        List<Long> missing = values.missing();
        if (!missing.isEmpty()) {
            jdbc.query(
                    ROWS + " WHERE e.stream = ? AND e.seq > ? AND e.event = ? ORDER BY e.seq",
                    row -> {
                        JsonNode leaf = EntryRow.of(row, json).leaf();
                        values.of(row.getLong("seq"), leaf, row.getBytes("salt"), row.getString("data"));
                    },
                    stream,
                    missing.stream().min(Long::compare).orElseThrow(),
                    LogAuditEvents.VALUE_ERASED);
        }
        return values.missing();
    }
}
