package org.hito.platform.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.hito.platform.SystemTime;
import org.hito.platform.backup.BackupManifest.Table;
import org.hito.platform.sql.DirectTableAccess;
import org.hito.platform.startup.ProgramVersion;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes a backup while the application is in use. It lists the audit log's signed checkpoints and then reads all rows
 * from one later snapshot, so the backup contains everything that the checkpoints cover. No checkpoint can be added
 * between the two steps.
 */
@DirectTableAccess("A backup copies every table.")
public final class TakeBackup {

    private static final String TABLES = """
            SELECT c.relname, c.relnamespace <> current_schema()::regnamespace AS past,
              string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum) AS columns
            FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
            WHERE c.relkind = 'r' AND c.relnamespace IN (current_schema()::regnamespace, to_regnamespace('hito_was'))
              AND NOT EXISTS (SELECT 1 FROM pg_depend d WHERE d.objid = c.oid AND d.deptype = 'e')
            GROUP BY c.oid, c.relname, c.relnamespace ORDER BY 2, 1
            """;

    /** Bytes of all tables but the evidence, of all evidence files, and of the distinct ones. */
    private static final String SIZES = """
            SELECT coalesce(sum(pg_table_size(oid)), 0), (SELECT coalesce(sum(size), 0) FROM document),
              (SELECT coalesce(sum(size), 0) FROM (SELECT DISTINCT sha256, size FROM document) it)
            FROM pg_class
            WHERE relkind = 'r' AND relname <> 'document' AND relnamespace IN (current_schema()::regnamespace, to_regnamespace('hito_was'))
            """;

    private static final Logger LOG = LoggerFactory.getLogger(TakeBackup.class);

    private final DatabaseOwnerCredentials database;
    private final Path checkpoints;
    private final Path erasures;
    private final long reserve;

    /** @param data the folder that contains the checkpoints */
    public TakeBackup(DatabaseOwnerCredentials database, Path data) {
        this(database, data, 0);
    }

    /** @param reserve if positive, the bytes that must stay free while the backup is checked on the same disk */
    public TakeBackup(DatabaseOwnerCredentials database, Path data, long reserve) {
        this.reserve = reserve;
        this.database = database;
        this.checkpoints = data.toAbsolutePath().normalize().resolve("checkpoints");
        this.erasures = checkpoints.resolveSibling(BackupFile.ERASURES);
    }

    /** Writes a self-contained backup. The file appears when it is complete, readable for its owner only. */
    public BackupManifest to(Path file) {
        return take(file, null, TakeBackup::refuse);
    }

    /** Writes a backup that shares its evidence files with the other nightly backups in its folder. */
    public BackupManifest sharingEvidence(Path file) {
        return take(file, new EvidenceStore(BackupFile.folder(file)), TakeBackup::refuse);
    }

    /** Writes a self-contained backup even if checkpoints were lost: Hito must still start, to report that loss to the auditors. */
    public BackupManifest beforeUpgrade(Path file) {
        return take(
                file,
                null,
                mismatch -> LOG.warn(
                        "The audit log in the backup {} cannot be verified against its checkpoints: {}",
                        file,
                        mismatch));
    }

    private static void refuse(String mismatch) {
        throw new BackupFailed(
                "No backup was written: %s. Name the server's data folder with --hito.data-dir. If its checkpoints are really lost, start Hito once, which reports the loss and signs new ones."
                        .formatted(mismatch));
    }

    private BackupManifest take(Path file, @Nullable EvidenceStore store, Consumer<String> wrongCheckpoints) {
        Path partial = file.resolveSibling(file.getFileName() + ".part");
        EvidenceStore.Work<BackupManifest> work = () -> {
            try (Connection reading = database.connect()) {
                CheckpointFolder proofs = snapshot(reading);
                proofs.mismatch(reading).ifPresent(wrongCheckpoints);
                Files.createDirectories(BackupFile.folder(file));
                requireDiskSpace(reading, BackupFile.folder(file), store);
                Files.deleteIfExists(partial);
                Files.createFile(partial, OwnerOnlyPermissions.file());
                BackupManifest contents = write(reading, proofs, store, partial);
                try (FileChannel written = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                    written.force(true);
                }
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
                return contents;
            } finally {
                partial.toFile().delete();
            }
        };
        try {
            return store == null ? work.run() : store.exclusively(work);
        } catch (IOException | SQLException e) {
            throw new BackupFailed(
                    "The backup %s could not be written (%s). Nothing has changed.".formatted(file, reason(e)), e);
        }
    }

    private static String reason(Exception failure) {
        String message =
                String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
        return failure instanceof IOException && !message.contains(" ")
                ? failure.getClass().getSimpleName() + " " + message
                : message;
    }

    private void requireDiskSpace(Connection connection, Path folder, @Nullable EvidenceStore store)
            throws SQLException, IOException {
        try (Statement statement = connection.createStatement();
                ResultSet size = statement.executeQuery(SIZES)) {
            size.next();
            // compressed hexadecimal text takes up to a quarter more than the file itself
            long evidence = store == null ? size.getLong(2) * 5 / 4 : Math.max(0, size.getLong(3) - store.bytes());
            long trial = 2 * size.getLong(1) + (store == null ? size.getLong(2) * 11 / 10 : 0);
            long needed = size.getLong(1) + evidence + (reserve > 0 ? trial + reserve : 0);
            long free = Files.getFileStore(folder).getUsableSpace();
            if (free < needed) {
                throw new BackupFailed(
                        "There is not enough room for a backup in %s: %d MB are free, and it needs up to %d MB. Make room or name another folder."
                                .formatted(
                                        folder,
                                        DataSize.ofBytes(free).toMegabytes(),
                                        DataSize.ofBytes(needed).toMegabytes() + 1));
            }
        }
    }

    private BackupManifest write(
            Connection reading, CheckpointFolder proofs, @Nullable EvidenceStore store, Path partial)
            throws IOException, SQLException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(partial)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Path proof : proofs.files()) {
                zip.putNextEntry(new ZipEntry("checkpoints/" + proof.getFileName()));
                Files.copy(proof, zip);
            }
            if (Files.exists(erasures)) {
                zip.putNextEntry(new ZipEntry(BackupFile.ERASURES));
                Files.copy(erasures, zip);
            }
            Instant at = SystemTime.now();
            List<Table> tables = new ArrayList<>();
            for (Table table : tables(reading)) {
                zip.putNextEntry(new ZipEntry(table.file()));
                tables.add(
                        table.holdsEvidence()
                                ? new WriteEvidenceRows(reading, table, store).to(zip)
                                : new Table(table.name(), table.past(), table.columns(), copy(reading, table, zip)));
            }
            BackupManifest contents = new BackupManifest(
                    store == null ? BackupManifest.SELF_CONTAINED : BackupManifest.SHARED_EVIDENCE,
                    ProgramVersion.current(),
                    at,
                    migrations(reading),
                    proofs.last(),
                    tables,
                    sequences(reading));
            zip.putNextEntry(new ZipEntry(BackupFile.CONTENTS));
            zip.write(JsonMapper.builder().build().writeValueAsBytes(contents));
            return contents;
        }
    }

    /** Starts a snapshot on the connection and returns the checkpoints that exist at that moment. */
    private CheckpointFolder snapshot(Connection reading) throws SQLException, IOException {
        try (Connection guard = database.connect();
                Statement waiting = guard.createStatement();
                Statement first = reading.createStatement()) {
            guard.setAutoCommit(false);
            // databases of the first versions have no checkpoint table, and no current version runs on them
            waiting.execute(
                    "DO $$ BEGIN IF to_regclass('audit_checkpoint') IS NOT NULL THEN LOCK TABLE audit_checkpoint IN SHARE MODE; END IF; END $$");
            CheckpointFolder proofs = CheckpointFolder.list(checkpoints);
            reading.setAutoCommit(false);
            first.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
            first.execute("SELECT 1 FROM audit_stream LIMIT 1");
            guard.rollback();
            return proofs;
        }
    }

    private static List<Table> tables(Connection reading) throws SQLException {
        List<Table> tables = new ArrayList<>();
        try (Statement statement = reading.createStatement();
                ResultSet found = statement.executeQuery(TABLES)) {
            while (found.next()) {
                tables.add(new Table(found.getString(1), found.getBoolean(2), found.getString(3), 0));
            }
        }
        return tables;
    }

    /** HTTP sessions are not backed up, so all users sign in again after a restore. */
    private static long copy(Connection reading, Table table, OutputStream zip) throws SQLException, IOException {
        String rows = table.name().startsWith("spring_session") ? " WHERE false" : "";
        return reading.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyOut(
                        "COPY (SELECT %s FROM %s%s) TO STDOUT"
                                .formatted(table.columns(), BackupFile.qualifiedName(reading, table), rows),
                        zip);
    }

    private static List<String> migrations(Connection reading) throws SQLException {
        List<String> versions = new ArrayList<>();
        try (Statement statement = reading.createStatement();
                ResultSet found = statement.executeQuery(
                        "SELECT version FROM flyway_schema_history WHERE success AND version IS NOT NULL ORDER BY installed_rank")) {
            while (found.next()) {
                versions.add(found.getString(1));
            }
        }
        return versions;
    }

    /** The next value of each sequence, read from the sequence itself: {@code pg_sequences} shows none until its first use after a restore. */
    private static Map<String, Long> sequences(Connection reading) throws SQLException {
        Map<String, Long> next = new TreeMap<>();
        try (Statement statement = reading.createStatement();
                Statement each = reading.createStatement();
                ResultSet found = statement.executeQuery(
                        "SELECT sequencename, quote_ident(sequencename), increment_by FROM pg_sequences WHERE schemaname = current_schema()")) {
            while (found.next()) {
                try (ResultSet state = each.executeQuery("SELECT last_value, is_called FROM " + found.getString(2))) {
                    state.next();
                    next.put(found.getString(1), state.getLong(1) + (state.getBoolean(2) ? found.getLong(3) : 0));
                }
            }
        }
        return next;
    }
}
