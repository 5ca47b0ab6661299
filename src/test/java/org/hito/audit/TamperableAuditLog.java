package org.hito.audit;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.hito.audit.commit.CachedSigningKey;
import org.hito.audit.commit.Commit;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.MovableClock;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.testing.TestPostgres;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** An audit log in a separate database, with the ways in which the database's owner can tamper with it. */
final class TamperableAuditLog implements AutoCloseable {

    private final Path data;
    private final JsonMapper json = JsonMapper.builder().build();
    private final MovableClock clock = new MovableClock();
    private final HikariDataSource application;
    private final HikariDataSource ownership;
    private final JdbcTemplate owner;
    private final DatabaseOwnerCredentials owned;
    private ChainedAuditLog auditLog;
    private StreamHeadLog heads;
    private Checkpoints checkpoints;

    TamperableAuditLog(Path data) {
        TestPostgres.Database database = TestPostgres.fresh();
        this.data = data;
        owned = new DatabaseOwnerCredentials(
                database.url(), database.owner(), database.ownerPassword(), database.application());
        application = pool(database.url(), database.application(), database.applicationPassword());
        ownership = pool(database.url(), database.owner(), database.ownerPassword());
        owner = new JdbcTemplate(ownership);
        start();
    }

    private static HikariDataSource pool(String url, String user, String password) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(user);
        pool.setPassword(password);
        pool.setMinimumIdle(0);
        pool.setMaximumPoolSize(4);
        return pool;
    }

    @Override
    public void close() {
        application.close();
        ownership.close();
    }

    DatabaseOwnerCredentials ownerCredentials() {
        return owned;
    }

    /** Starts as after a stop or a kill, when only the database and the folder remain. */
    void start() {
        open();
        checkpoints.make();
    }

    /** Starts as the application does. Returns the last checkpoint of a run that did not end cleanly. */
    Optional<Checkpoints.Checkpoint> run() {
        open();
        return checkpoints.begin();
    }

    void end() {
        checkpoints.end();
    }

    private void open() {
        JdbcTemplate jdbc = new JdbcTemplate(application);
        heads = new StreamHeadLog(data);
        auditLog = new ChainedAuditLog(
                new CurrentUser(), clock, new ChainWriter(jdbc, new CachedSigningKey(data)), heads, entry -> {});
        checkpoints = new Checkpoints(data, heads, jdbc, transaction(), json, clock);
    }

    /** Starts another instance on the same database, with its own folder. */
    Checkpoints copy(Path folder) {
        return copy(folder, application);
    }

    static Checkpoints copy(Path folder, DataSource database) {
        Checkpoints copy = new Checkpoints(
                folder,
                new StreamHeadLog(folder),
                new JdbcTemplate(database),
                new TransactionTemplate(new DataSourceTransactionManager(database)),
                JsonMapper.builder().build(),
                new MovableClock());
        copy.make();
        return copy;
    }

    private TransactionTemplate transaction() {
        return new TransactionTemplate(new DataSourceTransactionManager(application));
    }

    Checkpoints.Checkpoint checkpoint() {
        return checkpoints.make();
    }

    long provedBefore(AuditStream stream, long seq) {
        return checkpoints.provedBefore(stream.name(), seq);
    }

    void record(AuditStream stream, String... events) {
        for (String event : events) {
            transaction().executeWithoutResult(status -> auditLog.record(AuditEntry.of(stream, "test." + event)));
        }
    }

    /** Records one entry in each stream, in a single transaction. */
    void record(List<AuditStream> streams) {
        transaction()
                .executeWithoutResult(
                        status -> streams.forEach(it -> auditLog.record(AuditEntry.of(it, "test.at-once"))));
    }

    void record(AuditEntry entry) {
        transaction().executeWithoutResult(status -> auditLog.record(entry));
    }

    /** Records an entry in the format of the first releases: one commitment for all values together. */
    void recordInLegacyFormat(AuditStream stream, Map<String, Object> data) {
        record(AuditEntry.of(stream, "test.before"));
        Map<String, Object> last = owner.queryForMap(
                "SELECT seq, prev, leaf FROM audit_entry WHERE stream = ? ORDER BY seq DESC LIMIT 1", stream.name());
        byte[] salt = "0123456789abcdef".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        String values = HashChain.canonical(data);
        String leaf = String.valueOf(last.get("leaf"))
                .replaceFirst(
                        ",\"values\":\"[0-9a-f]+\"",
                        ",\"commitment\":\"" + java.util.HexFormat.of().formatHex(HashChain.commitment(salt, values))
                                + "\"");
        byte[] hash = HashChain.link((byte[]) last.get("prev"), leaf);
        asOwner(
                "UPDATE audit_entry SET leaf = ?, hash = ? WHERE stream = ? AND seq = ?",
                leaf,
                hash,
                stream.name(),
                last.get("seq"));
        asOwner(
                "UPDATE audit_value SET salt = ?, data = ? WHERE stream = ? AND seq = ?",
                salt,
                values,
                stream.name(),
                last.get("seq"));
        asOwner("UPDATE audit_stream SET hash = ? WHERE name = ?", hash, stream.name());
        asOwner(
                "UPDATE audit_commit SET first = last, signature = ? WHERE stream = ? AND last = ?",
                new CachedSigningKey(this.data)
                        .current()
                        .sign(new Commit(stream.name(), (Long) last.get("seq"), (Long) last.get("seq"), hash)),
                stream.name(),
                last.get("seq"));
        owner.execute("ALTER TABLE audit_value ENABLE TRIGGER USER");
        heads.drop(heads.rotate());
    }

    List<EraseValues.Occurrence> erase(ErasureTerms words, String... staying) {
        return java.util.Objects.requireNonNull(transaction()
                .execute(status -> new EraseValues(new JdbcTemplate(application), auditLog, json)
                        .erase(words, List.of(staying), Map.of("ground", "REQUEST"))));
    }

    String values(AuditStream stream, long seq) {
        return owner.queryForObject(
                "SELECT data FROM audit_value WHERE stream = ? AND seq = ?", String.class, stream.name(), seq);
    }

    void asApplication(String sql) {
        new JdbcTemplate(application).execute(sql);
    }

    List<Long> covering(Map<String, Long> wanted) {
        return checkpoints.covering(wanted);
    }

    Map<String, StreamHead> heads() {
        return new ContinuityCheck(owner, json).heads();
    }

    List<Checkpoints.Signer> signers() {
        return checkpoints.signers();
    }

    List<AuditLogAlarm> alarms() {
        return checkpoints.alarms();
    }

    List<AuditLogVerifier.Verdict> verdicts() {
        return new AuditLogVerifier(new JdbcTemplate(application), json, checkpoints, clock).verifyAll();
    }

    /** Runs SQL with the triggers disabled, as only the database owner can. */
    void asOwner(String sql, Object... values) {
        owner.execute("ALTER TABLE audit_entry DISABLE TRIGGER USER");
        owner.execute("ALTER TABLE audit_value DISABLE TRIGGER USER");
        owner.execute("ALTER TABLE audit_commit DISABLE TRIGGER USER");
        owner.update(sql, values);
    }

    /** Replaces all entries after a number with correctly chained ones. */
    void rewrite(AuditStream stream, long behind, String... events) {
        for (String table : List.of("audit_value", "audit_entry")) {
            asOwner("DELETE FROM " + table + " WHERE stream = ? AND seq > ?", stream.name(), behind);
        }
        asOwner("""
                UPDATE audit_stream SET seq = ?, hash = coalesce(
                  (SELECT hash FROM audit_entry WHERE stream = name AND audit_entry.seq = ?), '') WHERE name = ?
                """, behind, behind, stream.name());
        append(stream, events);
    }

    /** Appends correctly chained entries without a signature, because the owner does not have the application's key. */
    void append(AuditStream stream, String... events) {
        appendAsCopy(data.resolve("nobody"), stream, events);
        asOwner("DELETE FROM audit_commit WHERE public_key = ?", (Object)
                new CachedSigningKey(data.resolve("nobody")).current().encodedPublicKey());
    }

    /** Appends entries signed with the owner's own key, as another instance would. */
    void appendAsCopy(Path made, AuditStream stream, String... events) {
        for (String event : events) {
            new ChainWriter(owner, new CachedSigningKey(made))
                    .append(List.of(new ChainedAuditLog.Pending(
                            AuditEntry.of(stream, "test." + event), ActingUser.PROCESS, clock.instant())));
        }
    }

    /** Returns the entries with their values, so that they can be restored exactly. */
    List<Map<String, Object>> rows(AuditStream stream) {
        return owner.queryForList(
                "SELECT e.*, v.salt, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq) WHERE stream = ? ORDER BY seq",
                stream.name());
    }

    void restoreRows(AuditStream stream, List<Map<String, Object>> rows) {
        rewrite(stream, 0);
        for (Map<String, Object> row : rows) {
            asOwner(
                    "INSERT INTO audit_entry (stream, seq, event, at, actor_kind, actor, leaf, prev, hash) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                    row.get("stream"),
                    row.get("seq"),
                    row.get("event"),
                    row.get("at"),
                    row.get("actor_kind"),
                    row.get("actor"),
                    row.get("leaf"),
                    row.get("prev"),
                    row.get("hash"));
            asOwner(
                    "INSERT INTO audit_value (stream, seq, salt, data) VALUES (?, ?, ?, ?)",
                    row.get("stream"),
                    row.get("seq"),
                    row.get("salt"),
                    row.get("data"));
            asOwner(
                    "UPDATE audit_stream SET seq = ?, hash = ? WHERE name = ?",
                    row.get("seq"),
                    row.get("hash"),
                    stream.name());
        }
    }
}
