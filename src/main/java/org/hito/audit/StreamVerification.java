package org.hito.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.AuditLogVerifier.Problem;
import org.hito.audit.commit.CommitCheck;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Verifies an audit stream from a given entry on, and collects the problems. Entries may be appended concurrently: the head
 * is read before and after the entries, which must reach the first head and not pass the second.
 */
final class StreamVerification {

    private static final int BATCH = 500;

    private final JdbcTemplate jdbc;
    private final JsonMapper json;
    private final String stream;
    private final SavedStreamHeads savedStreamHeads;
    private final CommitCheck commits;
    private final List<Problem> problems = new ArrayList<>();
    private final ValueCheck values = new ValueCheck();
    private StreamHead last;

    /**
     * The number of the last row read. A full verification starts before the first entry, because a row may have been
     * inserted there.
     */
    private long reached;

    /**
     * @param savedStreamHeads the noted heads, read before the verification starts
     * @param from the last entry that is trusted
     */
    StreamVerification(
            JdbcTemplate jdbc,
            JsonMapper json,
            String stream,
            SavedStreamHeads savedStreamHeads,
            StreamHead from,
            CommitCheck commits) {
        this.jdbc = jdbc;
        this.json = json;
        this.stream = stream;
        this.savedStreamHeads = savedStreamHeads;
        this.commits = commits;
        this.last = from;
        this.reached = from.equals(StreamHead.START) ? Long.MIN_VALUE : from.seq();
    }

    /**
     * The problems, in entry order. If the end of the stream was deleted, each missing entry is reported, not the last
     * remaining one.
     */
    List<Problem> problems() {
        StreamHead head = head();
        boolean headSeen = head.equals(last);
        boolean more = true;
        while (more) {
            List<StreamHead> read = batch();
            headSeen |= read.contains(head);
            more = read.size() == BATCH;
        }
        values.missing().forEach(it -> problems.add(new Problem(it, Flaw.VALUE_MISSING)));
        commits.unsigned(stream, last.seq()).forEach(it -> problems.add(new Problem(it, Flaw.NOT_SIGNED)));
        problems.sort(Comparator.comparingLong(Problem::seq));
        long end = Math.max(head.seq(), savedStreamHeads.last(stream));
        if (last.seq() < end) {
            LongStream.rangeClosed(last.seq() + 1, Math.min(end, last.seq() + BATCH))
                    .forEach(it -> problems.add(new Problem(it, Flaw.END_CUT)));
        } else {
            check(headSeen && last.seq() <= head().seq(), last.seq(), Flaw.END_CUT);
        }
        return List.copyOf(problems);
    }

    long entries() {
        return last.seq();
    }

    private StreamHead head() {
        return jdbc
                .query(
                        "SELECT seq, hash FROM audit_stream WHERE name = ?",
                        (row, n) -> StreamHead.of(row.getLong(1), row.getBytes(2)),
                        stream)
                .stream()
                .findFirst()
                .orElse(StreamHead.START);
    }

    /** Both tables get the start position. Otherwise the database would read the values from the beginning for each batch. */
    private List<StreamHead> batch() {
        return jdbc.query("""
                SELECT e.stream, e.seq, e.event, e.at, e.actor_kind, e.actor, e.leaf, e.prev, e.hash, v.salt, v.data
                FROM audit_entry e LEFT JOIN audit_value v ON v.stream = e.stream AND v.seq = e.seq AND v.seq > ?
                WHERE e.stream = ? AND e.seq > ? ORDER BY e.seq LIMIT ?
                """, (row, n) -> step(row), reached, stream, reached, BATCH);
    }

    private StreamHead step(ResultSet row) throws SQLException {
        StreamHead found = StreamHead.of(row.getLong("seq"), row.getBytes("hash"));
        reached = found.seq();
        if (reached < 1) {
            problems.add(new Problem(reached, Flaw.NOT_LINKED));
            return found;
        }
        EntryRow entry = EntryRow.of(row, json);
        check(found.seq() == last.seq() + 1, found.seq(), Flaw.NUMBER_MISSING);
        check(Arrays.equals(HexFormat.of().parseHex(last.hash()), row.getBytes("prev")), found.seq(), Flaw.NOT_LINKED);
        entry.flaws().forEach(it -> problems.add(new Problem(found.seq(), it)));
        check(savedStreamHeads.fits(stream, found), found.seq(), Flaw.CHECKPOINT_DIFFERS);
        Flaw changed = values.of(found.seq(), entry.leaf(), row.getBytes("salt"), row.getString("data"));
        if (changed != null) {
            problems.add(new Problem(found.seq(), changed));
        }
        last = found;
        return found;
    }

    private void check(boolean holds, long at, Flaw flaw) {
        if (!holds) {
            problems.add(new Problem(at, flaw));
        }
    }
}
