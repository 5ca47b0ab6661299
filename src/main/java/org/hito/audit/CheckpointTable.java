package org.hito.audit;

import java.sql.Timestamp;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.hito.audit.CheckpointFiles.Reading;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Records in the database which checkpoint files (signed snapshots of the audit log's hashes) have been written, so
 * that an empty checkpoint folder or the loss of its latest files is detected.
 */
final class CheckpointTable {

    private final JdbcTemplate jdbc;

    CheckpointTable(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Returns the flaws of the files, including whether some are missing.
     *
     * @param elsewhere the highest number of the checkpoints known to be stored elsewhere
     */
    Set<Flaw> flaws(Reading reading, long elsewhere) {
        Set<Flaw> flaws = EnumSet.noneOf(Flaw.class);
        flaws.addAll(reading.flaws());
        LastCheckpoints run = reading.run();
        long expected = run == null ? last() : last(run.last().publicKey());
        if (expected > Math.max(reading.last(), elsewhere)) {
            flaws.add(Flaw.CHECKPOINTS_LOST);
        }
        return flaws;
    }

    long last() {
        return number("SELECT coalesce(max(number), 0) FROM audit_checkpoint");
    }

    /** For one key, because each instance has its own checkpoints. */
    private long last(String publicKey) {
        return number("SELECT coalesce(max(number), 0) FROM audit_checkpoint WHERE public_key = ?", publicKey);
    }

    private long number(String sql, Object... values) {
        Long found = jdbc.queryForObject(sql, Long.class, values);
        return found == null ? 0 : found;
    }

    /** @param content the checkpoint exactly as it was signed */
    void add(SignedCheckpoint signed, String content) {
        Checkpoints.Checkpoint checkpoint = signed.told();
        jdbc.update(
                "INSERT INTO audit_checkpoint (public_key, number, hash, at) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                signed.publicKey(),
                checkpoint.number(),
                checkpoint.hash(),
                Timestamp.from(checkpoint.at()));
        jdbc.update("""
                INSERT INTO audit_copy (public_key, number, signed) VALUES (?, ?, ?)
                ON CONFLICT (public_key) DO UPDATE SET number = excluded.number, signed = excluded.signed
                """, signed.publicKey(), checkpoint.number(), content);
    }

    /** The latest checkpoints signed with other keys: those of other instances, and of lost folders. */
    List<String> ofOthers(String publicKey) {
        return jdbc.queryForList(
                "SELECT signed FROM audit_copy WHERE public_key <> ? ORDER BY public_key", String.class, publicKey);
    }
}
