package org.hito.audit.commit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Detects audit entries that were inserted directly into the database: every recent entry must be signed by a Hito
 * instance. Older entries, which a signed checkpoint already covers, are skipped.
 */
public final class CommitCheck {

    /** The maximum number of unsigned entries to report. */
    private static final int NAMED = 500;

    /**
     * How many signatures are tried, in two rounds. The first is the right one, unless signatures were added or entries
     * removed.
     */
    private static final List<Integer> TRIED = List.of(1, 1_000);

    private static final String COVERING = """
            SELECT c.first, c.last, c.public_key, c.signature, e.hash FROM audit_commit c JOIN audit_entry e ON e.stream = c.stream AND e.seq = c.last
            WHERE c.stream = ? AND c.first <= ? ORDER BY c.first DESC, c.last DESC LIMIT ?
            """;

    private final JdbcTemplate jdbc;
    private final ToLongFunction<String> proved;
    private final Map<String, Commit> signers = new TreeMap<>();

    /** @param proved for each stream, the number of the last entry that needs no signature */
    public CommitCheck(JdbcTemplate jdbc, ToLongFunction<String> proved) {
        this.jdbc = jdbc;
        this.proved = proved;
    }

    /**
     * Returns the numbers of the unsigned entries. Entries are committed with their signatures, so these are visible once
     * the entries have been read.
     *
     * @param last the number of the last entry that was read
     */
    public List<Long> unsigned(String stream, long last) {
        long from = proved.applyAsLong(stream);
        if (from >= last) {
            return List.of();
        }
        List<Long> unsigned = new ArrayList<>();
        for (long next = from + 1; next <= last && unsigned.size() < NAMED; next++) {
            long signed = signedUntil(stream, next);
            if (signed < next) {
                unsigned.add(next);
            } else {
                next = signed;
            }
        }
        return unsigned;
    }

    /** The number of the last entry covered by the same signature as this one, or 0 if it is unsigned. */
    private long signedUntil(String stream, long seq) {
        for (int tried : TRIED) {
            for (Signed it : jdbc.query(COVERING, (row, n) -> Signed.of(stream, row), stream, seq, tried)) {
                if (it.commit.last() >= seq && it.isValid()) {
                    signers.putIfAbsent(CheckpointKey.encoded(it.key), it.commit);
                    return it.commit.last();
                }
            }
        }
        return 0;
    }

    private record Signed(Commit commit, byte[] key, byte[] signature) {

        static Signed of(String stream, ResultSet row) throws SQLException {
            return new Signed(
                    new Commit(stream, row.getLong("first"), row.getLong("last"), row.getBytes("hash")),
                    row.getBytes("public_key"),
                    row.getBytes("signature"));
        }

        boolean isValid() {
            return CheckpointKey.signed(key, commit.statement(), signature);
        }
    }

    /** The public keys of all signers found, each with its first commit. */
    public Map<String, Commit> signers() {
        return signers;
    }
}
