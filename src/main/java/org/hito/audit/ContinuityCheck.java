package org.hito.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.commit.CommitCheck;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Verifies that audit streams were not rewritten since their heads (last entries) were saved outside the database: each
 * saved entry is unchanged, and an unbroken hash chain leads from it to the current head.
 */
final class ContinuityCheck {

    private final JdbcTemplate jdbc;
    private final JsonMapper json;

    ContinuityCheck(JdbcTemplate jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    Map<String, StreamHead> heads() {
        Map<String, StreamHead> heads = new TreeMap<>();
        jdbc.query("SELECT name, seq, hash FROM audit_stream WHERE seq > 0", row -> {
            heads.put(row.getString(1), StreamHead.of(row.getLong(2), row.getBytes(3)));
        });
        return heads;
    }

    /**
     * Returns an alarm for each broken stream, with its first flaw.
     *
     * @param known the heads in the last verified checkpoint; a stream that is not among them is verified completely
     * @param savedStreamHeads all heads noted since, read before the current heads
     * @param marked streams that are already known to be broken
     */
    List<AuditLogAlarm> breaks(
            Map<String, StreamHead> known,
            SavedStreamHeads savedStreamHeads,
            Map<String, StreamHead> heads,
            Set<String> marked,
            CommitCheck commits,
            Instant now) {
        Set<String> streams = new TreeSet<>(heads.keySet());
        streams.addAll(savedStreamHeads.streams());
        streams.removeAll(marked);
        Set<String> replaced = replaced(known);
        List<AuditLogAlarm> breaks = new ArrayList<>();
        for (String stream : streams) {
            StreamHead from = known.getOrDefault(stream, StreamHead.START);
            if (replaced.contains(stream)) {
                breaks.add(AuditLogAlarm.found(stream, replaced(stream, from), now));
            } else if (!from.equals(heads.get(stream)) || savedStreamHeads.last(stream) > from.seq()) {
                new StreamVerification(jdbc, json, stream, savedStreamHeads, from, commits)
                        .problems().stream()
                                .findFirst()
                                .ifPresent(it -> breaks.add(AuditLogAlarm.found(stream, it, now)));
            }
        }
        return breaks;
    }

    /** The first entry that is missing or was replaced. */
    private Problem replaced(String stream, StreamHead seen) {
        Long last = jdbc.queryForObject(
                "SELECT coalesce(max(seq), 0) FROM audit_entry WHERE stream = ?", Long.class, stream);
        return last != null && last < seen.seq()
                ? new Problem(last + 1, Flaw.END_CUT)
                : new Problem(seen.seq(), Flaw.CHECKPOINT_DIFFERS);
    }

    /** The last noted entry that is unchanged, or 0. */
    long lastUnchanged(String stream, Map<Long, Set<String>> noted) {
        Map<Long, String> hashesBySeq = storedHashes(stream, noted.keySet());
        return noted.entrySet().stream()
                .filter(it -> it.getValue().equals(Set.of(hashesBySeq.getOrDefault(it.getKey(), ""))))
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElse(0);
    }

    boolean isUnchanged(String stream, StreamHead seen) {
        return lastUnchanged(stream, Map.of(seen.seq(), Set.of(seen.hash()))) == seen.seq();
    }

    /** The number of the last entry before the first invalid one. */
    long validUntil(String stream, SavedStreamHeads savedStreamHeads) {
        return new StreamVerification(
                        jdbc,
                        json,
                        stream,
                        savedStreamHeads,
                        StreamHead.START,
                        new CommitCheck(jdbc, it -> Long.MAX_VALUE))
                .problems().stream()
                        .mapToLong(it -> Math.max(0, it.seq() - 1))
                        .min()
                        .orElse(Long.MAX_VALUE);
    }

    private Map<Long, String> storedHashes(String stream, Set<Long> entries) {
        Map<Long, String> hashesBySeq = new HashMap<>();
        jdbc.query(
                "SELECT seq, encode(hash, 'hex') FROM audit_entry WHERE stream = ? AND seq = ANY (?)",
                row -> {
                    hashesBySeq.put(row.getLong(1), row.getString(2));
                },
                stream,
                entries.toArray(Long[]::new));
        return hashesBySeq;
    }

    /**
     * Selects the noted heads of a broken stream to retain: all that no longer match, and the last that does, which proves
     * the earlier ones.
     */
    Map<Long, Set<String>> toKeep(String stream, NavigableMap<Long, Set<String>> noted) {
        Map<Long, String> hashesBySeq = storedHashes(stream, noted.keySet());
        Map<Long, Set<String>> kept = new TreeMap<>();
        boolean last = true;
        for (Map.Entry<Long, Set<String>> one : noted.descendingMap().entrySet()) {
            boolean fits = one.getValue().equals(Set.of(hashesBySeq.getOrDefault(one.getKey(), "")));
            if (!fits || last) {
                kept.put(one.getKey(), one.getValue());
            }
            last &= !fits;
        }
        return kept;
    }

    /** The streams whose noted head entry was replaced or deleted. */
    Set<String> replaced(Map<String, StreamHead> known) {
        return new TreeSet<>(jdbc.queryForList(
                """
                SELECT seen.name FROM unnest(?::text[], ?::bigint[], ?::text[]) AS seen(name, seq, hash)
                LEFT JOIN audit_entry e ON e.stream = seen.name AND e.seq = seen.seq
                WHERE encode(e.hash, 'hex') IS DISTINCT FROM seen.hash
                """,
                String.class,
                known.keySet().toArray(String[]::new),
                known.values().stream().map(StreamHead::seq).toArray(Long[]::new),
                known.values().stream().map(StreamHead::hash).toArray(String[]::new)));
    }
}
