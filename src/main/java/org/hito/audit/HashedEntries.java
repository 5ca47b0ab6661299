package org.hito.audit;

import java.util.HexFormat;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/**
 * Reads audit entries exactly as they were hashed, so that the hashes can be recomputed elsewhere. The caller checks
 * permissions.
 */
@Component
public class HashedEntries {

    private static final int ROWS_AT_A_TIME = 1_000;

    private final JdbcTemplate jdbc;
    private final History history;

    HashedEntries(JdbcTemplate jdbc, History history) {
        this.jdbc = new JdbcTemplate(Objects.requireNonNull(jdbc.getDataSource()));
        this.jdbc.setFetchSize(ROWS_AT_A_TIME);
        this.history = history;
    }

    /**
     * @param leaf the canonical JSON that the chain hashes
     * @param salt hex; if each value has its own salt, all of them separated by spaces
     * @param data the canonical JSON of the values
     */
    public record Hashed(HistoryEntry entry, String leaf, String salt, String data) {

        /** An entry whose values were lost gets empty ones, so that a verifier finds them missing. */
        static Hashed of(HistoryEntry entry, String leaf, byte @Nullable [] salt, @Nullable String data) {
            boolean apart = JsonMembers.of(leaf).containsKey(ValueCheck.VALUES);
            return salt == null || data == null
                    ? new Hashed(entry, leaf, "", "{}")
                    : new Hashed(
                            entry,
                            leaf,
                            apart ? SaltedValues.toHex(salt) : HexFormat.of().formatHex(salt),
                            data);
        }
    }

    /** Reads from the first entry up to {@code last}. Call it in a transaction, so that a long stream is fetched in batches. */
    public void each(AuditStream stream, long last, Consumer<Hashed> reader) {
        jdbc.query(
                """
                SELECT e.stream, e.seq, e.at, e.actor_kind, e.actor, e.event, e.leaf, e.hash, v.salt, v.data
                FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq) WHERE e.stream = ? AND e.seq <= ? ORDER BY e.seq
                """,
                row -> {
                    reader.accept(Hashed.of(
                            history.entry(row), row.getString("leaf"), row.getBytes("salt"), row.getString("data")));
                },
                stream.name(),
                last);
    }
}
