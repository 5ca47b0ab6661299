package org.hito.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Erases personal data from existing audit entries. It first appends an entry to the same stream that records the
 * replacement. Only then does the database, with its owner's privileges, remove the values.
 */
@Component
public class EraseValues {

    /** The voter's name is erased even from entries that otherwise stay unchanged, once the law no longer requires it. */
    private static final String CALLED = "voter";

    /** The fields that identify the person in entries about an account. */
    private static final Set<String> ACCOUNT = Set.of("username", "name");

    private final JdbcTemplate jdbc;
    private final ChainedAuditLog auditLog;
    private final JsonMapper json;

    EraseValues(JdbcTemplate jdbc, ChainedAuditLog auditLog, JsonMapper json) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.json = json.rebuild()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .build();
    }

    /** @param fields the names of the values that contain the personal data */
    public record Occurrence(String stream, long seq, Instant at, String event, List<String> fields) {}

    /** An entry before and after the erasure. */
    private record Change(
            Occurrence found, boolean apart, byte[] salt, Map<String, String> before, Map<String, String> after) {

        /**
         * The values that the erasure entry records. If the values share one commitment, all are repeated, because the
         * others could no longer be proved otherwise.
         */
        Map<String, String> loggedValues() {
            return apart
                    ? after.entrySet().stream()
                            .filter(it -> found.fields.contains(it.getKey()))
                            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))
                    : after;
        }

        byte[] rest() {
            return apart ? SaltedValues.without(java.util.Set.copyOf(found.fields), salt, before) : new byte[0];
        }

        String data() {
            return after.entrySet().stream()
                    .map(it -> HashChain.canonicalValue(it.getKey()) + ":" + it.getValue())
                    .collect(Collectors.joining(",", "{", "}"));
        }
    }

    /** If this is an erasure entry, returns the number of the entry whose values it erased. */
    public static Optional<Long> erasedIn(HistoryEntry entry) {
        return entry.event().equals(LogAuditEvents.VALUE_ERASED)
                        && entry.data() != null
                        && entry.data().get("entry") instanceof Number seq
                ? Optional.of(seq.longValue())
                : Optional.empty();
    }

    /** @param staying events whose entries stay unchanged, except for the voter's name */
    public List<Occurrence> find(ErasureTerms terms, List<String> staying) {
        return changes(terms, staying).stream().map(Change::found).toList();
    }

    /**
     * @param why added to each erasure entry
     * @return the entries from which something was erased
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<Occurrence> erase(ErasureTerms terms, List<String> staying, Map<String, String> why) {
        jdbc.query("SELECT pg_advisory_xact_lock(hashtext('audit.erase'))", row -> {});
        List<Change> changes = changes(terms, staying);
        for (Change change : changes) {
            AuditEntry entry = AuditEntry.of(new AuditStream(change.found.stream), LogAuditEvents.VALUE_ERASED)
                    .with("entry", change.found.seq)
                    .with(ValueCheck.VALUES, parsed(change.loggedValues()));
            for (Map.Entry<String, String> one : why.entrySet()) {
                entry = entry.with(one.getKey(), one.getValue());
            }
            auditLog.record(entry);
        }
        auditLog.write();
        jdbc.query(
                "SELECT audit_erase(?, ?, ?, ?)",
                row -> {},
                changes.stream().map(it -> it.found.stream).toArray(String[]::new),
                changes.stream().map(it -> it.found.seq).toArray(Long[]::new),
                changes.stream().map(Change::rest).toArray(byte[][]::new),
                changes.stream().map(Change::data).toArray(String[]::new));
        return changes.stream().map(Change::found).toList();
    }

    private List<Change> changes(ErasureTerms terms, List<String> staying) {
        String[] likely = terms.likePatterns();
        return likely.length == 0
                ? List.of()
                : jdbc.query("""
                                SELECT * FROM (SELECT e.stream, e.seq, e.at, e.event, e.leaf, v.salt, v.data,
                                    e.event = ANY (?) AS stays
                                  FROM audit_entry e JOIN audit_value v USING (stream, seq) WHERE lower(v.data) LIKE ANY (?)) it
                                WHERE NOT stays OR position('"voter":' IN data) > 0 ORDER BY stream, seq
                                """, (row, n) -> change(row, terms), staying.toArray(String[]::new), likely).stream()
                        .filter(it -> !it.found.fields.isEmpty())
                        .toList();
    }

    private Change change(ResultSet row, ErasureTerms terms) throws SQLException {
        Map<String, String> before = JsonMembers.of(row.getString("data"));
        Map<String, String> after = new LinkedHashMap<>();
        List<String> fields = new ArrayList<>();
        boolean stays = row.getBoolean("stays");
        String person = before.get("person");
        boolean own = !stays && person != null && terms.isOwn(json.readValue(person, Object.class));
        before.forEach((name, value) -> {
            Object read = json.readValue(value, Object.class);
            Object rest = stays && !name.equals(CALLED) ? read : terms.without(read);
            rest = own && ACCOUNT.contains(name) ? terms.withoutUsername(rest) : rest;
            boolean same = Objects.equals(read, rest);
            after.put(name, same ? value : HashChain.canonicalValue(rest));
            if (!same) {
                fields.add(name);
            }
        });
        return new Change(
                new Occurrence(
                        row.getString("stream"),
                        row.getLong("seq"),
                        row.getTimestamp("at").toInstant(),
                        row.getString("event"),
                        List.copyOf(fields)),
                JsonMembers.of(row.getString("leaf")).containsKey(ValueCheck.VALUES),
                row.getBytes("salt"),
                before,
                after);
    }

    private Map<String, @Nullable Object> parsed(Map<String, String> values) {
        Map<String, @Nullable Object> parsed = new TreeMap<>();
        values.forEach((name, value) -> parsed.put(name, json.readValue(value, Object.class)));
        return parsed;
    }
}
