package org.hito.audit;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.hito.audit.AuditLogVerifier.Verdict;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** Makes random changes to the audit log, as the database's owner could. */
final class AuditLogTampering {

    /** The number of entries between single changes, enough that none hides another. */
    private static final int ROOM = 5;

    private static final int AT_A_TIME = 15;

    /** The number of ways to tamper with the end of a stream. */
    private static final int ENDS = 8;

    /**
     * @param from the first entry at which the change may be reported
     * @param to the last such entry
     */
    record Change(String what, String stream, long from, long to) {

        boolean named(Collection<Verdict> verdicts) {
            return verdicts.stream()
                    .filter(it -> it.stream().equals(stream))
                    .flatMap(it -> it.problems().stream())
                    .anyMatch(it -> it.seq() >= from && it.seq() <= to);
        }
    }

    private interface Single {
        /** Returns whether anything changed, since two entries without values are identical. */
        boolean change(String stream, long seq);
    }

    private record Entry(
            Instant at, String kind, @Nullable Object actor, String event, String leaf, byte[] salt, String data) {}

    private final JdbcTemplate owner;
    private final Random random;
    private final Map<String, Single> singles = new java.util.TreeMap<>();
    private final List<Change> made = new ArrayList<>();

    AuditLogTampering(JdbcTemplate owner, Random random) {
        this.owner = owner;
        this.random = random;
        owner.query("""
                SELECT attrelid::regclass::text, attname, format_type(atttypid, atttypmod) FROM pg_attribute
                WHERE attrelid IN ('audit_entry'::regclass, 'audit_value'::regclass) AND attnum > 0 AND attname NOT IN ('stream', 'seq')
                """, row -> {
            String table = row.getString(1);
            String column = row.getString(2);
            String type = row.getString(3);
            singles.put(
                    "other " + column,
                    (stream, seq) -> at(
                            "UPDATE " + table + " SET " + column + " = "
                                    + OtherValue.of(column, type, random.nextInt(1_000_000)),
                            stream,
                            seq));
        });
        singles.put("values deleted", (stream, seq) -> at("DELETE FROM audit_value", stream, seq));
        singles.put("entry deleted", (stream, seq) -> at("DELETE FROM audit_entry", stream, seq));
        singles.put("dated back and hashed again", this::datedBack);
        singles.put("entries swapped", this::entriesSwapped);
        singles.put("values swapped", this::valuesSwapped);
    }

    private boolean at(String change, String stream, long seq) {
        return owner.update(change + " WHERE stream = ? AND seq = ?", stream, seq) > 0;
    }

    private boolean datedBack(String stream, long seq) {
        Entry entry = entries(stream, seq, seq).get(0);
        Entry dated = dated(entry);
        return at(
                "UPDATE audit_entry SET at = '%s', leaf = '%s', hash = sha256(prev || convert_to('%2$s', 'UTF8'))"
                        .formatted(dated.at, dated.leaf.replace("'", "''")),
                stream,
                seq);
    }

    private boolean entriesSwapped(String stream, long seq) {
        return owner.update("""
                        UPDATE audit_entry e SET at = o.at, actor_kind = o.actor_kind, actor = o.actor, event = o.event, leaf = o.leaf,
                          prev = o.prev, hash = o.hash
                        FROM audit_entry o WHERE e.stream = ? AND e.seq IN (?, ?) AND o.stream = e.stream AND o.seq = ? - e.seq
                        """, stream, seq, seq + 1, 2 * seq + 1) > 0;
    }

    private boolean valuesSwapped(String stream, long seq) {
        return owner.update("""
                        UPDATE audit_value e SET salt = o.salt, data = o.data
                        FROM audit_value o WHERE e.stream = ? AND e.seq IN (?, ?) AND o.stream = e.stream AND o.seq = ? - e.seq
                          AND o.salt <> e.salt
                        """, stream, seq, seq + 1, 2 * seq + 1) > 0;
    }

    /** Tampers with every stream: either several single changes, or one change with valid hashes up to the end of the stream. */
    List<Change> change() {
        made.clear();
        Map<String, Long> last = new java.util.TreeMap<>();
        owner.query("SELECT name, seq FROM audit_stream WHERE seq > 3", row -> {
            last.put(row.getString(1), row.getLong(2));
        });
        last.forEach((stream, seq) -> {
            if (seq <= ROOM || random.nextInt(3) == 0) {
                end(stream, seq);
            } else {
                long step = Math.max(ROOM, seq / AT_A_TIME);
                for (long at = 1; at + step <= seq + 1; at += step) {
                    single(stream, at + random.nextInt(Math.toIntExact(step - ROOM + 1)));
                }
            }
        });
        return List.copyOf(made);
    }

    private void single(String stream, long seq) {
        List<String> names = List.copyOf(singles.keySet());
        String name = names.get(random.nextInt(names.size()));
        while (!changed(singles.get(name), stream, seq)) {
            name = names.get(random.nextInt(names.size()));
        }
        made.add(new Change(name, stream, seq, seq + 2));
    }

    private boolean changed(Single how, String stream, long seq) {
        return OtherValue.tryChange(owner, () -> how.change(stream, seq));
    }

    private void end(String stream, long last) {
        long from = Math.max(1, last - random.nextInt(20) - 1);
        List<Entry> entries = entries(stream, from, last);
        int which = random.nextInt(entries.size() - 1);
        Entry one = entries.get(which);
        if (random.nextInt(ENDS) == 0) {
            write(stream, last + 1, List.of(one));
            made.add(new Change("added at the end", stream, last + 1, Long.MAX_VALUE));
            return;
        }
        String what = switch (random.nextInt(7)) {
            case 0 -> {
                entries.subList(which + 1, entries.size()).clear();
                yield "end cut off";
            }
            case 1 -> {
                entries.remove(which);
                yield "deleted, all behind hashed again";
            }
            case 2 -> {
                entries.add(which, entries.get(random.nextInt(entries.size())));
                yield "put in, all behind hashed again";
            }
            case 3 -> {
                Collections.swap(entries, which, which + 1);
                yield "swapped, all behind hashed again";
            }
            case 4 -> {
                entries.set(which, dated(one));
                yield "dated back, all behind hashed again";
            }
            case 5 -> {
                Entry dated = dated(one);
                entries.set(which, new Entry(dated.at, one.kind, one.actor, one.event, dated.leaf, new byte[0], "{}"));
                yield "emptied and dated back, all behind hashed again";
            }
            default -> {
                owner.update(
                        "UPDATE audit_stream SET hash = %s WHERE name = ?"
                                .formatted(OtherValue.of("hash", "bytea", random.nextInt(1_000))),
                        stream);
                yield "head";
            }
        };
        if (!what.equals("head")) {
            write(stream, from, entries);
        }
        made.add(new Change(what, stream, from, Long.MAX_VALUE));
    }

    private static Entry dated(Entry entry) {
        Instant before = entry.at.minus(Duration.ofDays(30));
        return new Entry(
                before,
                entry.kind,
                entry.actor,
                entry.event,
                entry.leaf.replace("\"at\":\"" + entry.at + "\"", "\"at\":\"" + before + "\""),
                entry.salt,
                entry.data);
    }

    private List<Entry> entries(String stream, long from, long to) {
        return new ArrayList<>(owner.query(
                "SELECT e.*, v.salt, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq) WHERE stream = ?"
                        + " AND seq BETWEEN ? AND ? ORDER BY seq",
                (row, n) -> new Entry(
                        row.getTimestamp("at").toInstant(),
                        row.getString("actor_kind"),
                        row.getObject("actor"),
                        row.getString("event"),
                        row.getString("leaf"),
                        row.getBytes("salt"),
                        row.getString("data")),
                stream,
                from,
                to));
    }

    /** Replaces all entries from that number on, chaining each new entry to the previous one. */
    private void write(String stream, long from, List<Entry> entries) {
        owner.update("DELETE FROM audit_value WHERE stream = ? AND seq >= ?", stream, from);
        owner.update("DELETE FROM audit_entry WHERE stream = ? AND seq >= ?", stream, from);
        byte[] hash = owner
                .queryForList(
                        "SELECT hash FROM audit_entry WHERE stream = ? AND seq = ?", byte[].class, stream, from - 1)
                .stream()
                .findFirst()
                .orElse(new byte[0]);
        long seq = from;
        for (Entry it : entries) {
            String leaf = AuditLogLinks.leaf(it.leaf, stream, seq, it.salt, it.data);
            byte[] next = HashChain.link(hash, leaf);
            owner.update(
                    "INSERT INTO audit_entry (stream, seq, at, actor_kind, actor, event, leaf, prev, hash) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                    stream,
                    seq,
                    Timestamp.from(it.at),
                    it.kind,
                    it.actor,
                    it.event,
                    leaf,
                    hash,
                    next);
            owner.update(
                    "INSERT INTO audit_value (stream, seq, salt, data) VALUES (?, ?, ?, ?)",
                    stream,
                    seq,
                    it.salt,
                    it.data);
            hash = next;
            seq++;
        }
        owner.update("UPDATE audit_stream SET seq = ?, hash = ? WHERE name = ?", seq - 1, hash, stream);
    }
}
