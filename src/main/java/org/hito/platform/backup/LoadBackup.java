package org.hito.platform.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.hito.platform.backup.BackupManifest.Table;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/**
 * Restores a backup into an empty database: applies the migrations that the backup lists, then loads its rows. After a
 * failure the database is left empty.
 */
public final class LoadBackup {

    /** The foreign keys. They are dropped while rows are loaded, then recreated and validated. */
    private static final String REFERENCES = """
            SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
              format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
            FROM pg_constraint WHERE contype = 'f' AND conparentid = 0
              AND connamespace IN (current_schema()::regnamespace, to_regnamespace('hito_was'))
            """;

    private final DatabaseOwnerCredentials database;

    public LoadBackup(DatabaseOwnerCredentials database) {
        this.database = database;
    }

    /**
     * Restores the backup and migrates it to this version.
     *
     * @return a sentence for each shared evidence file that is missing or damaged
     */
    public List<String> from(BackupFile file) {
        return upgraded(file, true);
    }

    /** Like {@link #from}, but shared evidence files are only verified and stay empty in the table, so a trial needs no room for them. */
    public List<String> onTrial(BackupFile file) {
        return upgraded(file, false);
    }

    /** Restores a self-contained backup with the schema that it was made of. */
    public void withoutUpgrade(BackupFile file) {
        fill(file, true);
    }

    private List<String> upgraded(BackupFile file, boolean withEvidence) {
        List<String> problems = fill(file, withEvidence);
        new SchemaMigrator(database).upgrade();
        return problems;
    }

    private List<String> fill(BackupFile file, boolean withEvidence) {
        mustHaveEvidence(file);
        mustBeEmpty();
        Set<String> problems = new LinkedHashSet<>();
        SchemaMigrator schemaMigrator = new SchemaMigrator(database);
        boolean whole = false;
        try (Connection connection = database.connect()) {
            schemaMigrator.make(file.contents().migrations());
            connection.setAutoCommit(false);
            load(connection, file, new LoadEvidenceRows(file, withEvidence, problems::add));
            connection.commit();
            connection.setAutoCommit(true);
            try (Statement statement = connection.createStatement()) {
                statement.execute("ANALYZE");
            }
            whole = true;
            return List.copyOf(problems);
        } catch (IOException | SQLException e) {
            throw new BackupFailed("The backup could not be restored: %s".formatted(e.getMessage()), e);
        } finally {
            if (!whole) {
                schemaMigrator.clear();
            }
        }
    }

    private static void mustHaveEvidence(BackupFile file) {
        boolean needed = file.contents().sharesEvidence()
                && file.contents().tables().stream().anyMatch(it -> it.holdsEvidence() && it.rows() > 0);
        if (needed && !Files.isDirectory(file.evidence().folder())) {
            throw new BackupFailed(
                    "This nightly backup keeps its evidence files in the folder %s, which is missing: copy it together with the zip file. If it is lost, create it empty to restore everything else."
                            .formatted(file.evidence().folder()));
        }
    }

    private void mustBeEmpty() {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet table = statement.executeQuery(
                        "SELECT relname FROM pg_class WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace LIMIT 1")) {
            if (table.next()) {
                throw new BackupFailed(
                        "The database %s is not empty (it has a table %s): create an empty one, name it in spring.datasource.url, and restore into that. The old one stays as it is."
                                .formatted(connection.getCatalog(), table.getString(1)));
            }
        } catch (SQLException e) {
            throw new BackupFailed("The database to restore into cannot be reached: %s".formatted(e.getMessage()), e);
        }
    }

    private static void load(Connection connection, BackupFile file, LoadEvidenceRows evidence)
            throws SQLException, IOException {
        List<String> later = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (String[] reference : references(statement)) {
                statement.execute(reference[0]);
                later.add(reference[1]);
            }
            List<String> places = new ArrayList<>();
            for (Table table : file.contents().tables()) {
                places.add(BackupFile.qualifiedName(connection, table));
            }
            for (String place : places) {
                statement.execute("ALTER TABLE " + place + " DISABLE TRIGGER USER");
            }
            statement.execute("TRUNCATE " + String.join(", ", places));
            for (Table table : file.contents().tables()) {
                copy(connection, table, file, evidence);
            }
            for (String place : places) {
                statement.execute("ALTER TABLE " + place + " ENABLE TRIGGER USER");
            }
            for (String reference : later) {
                statement.execute(reference);
            }
            for (var sequence : file.contents().sequences().entrySet()) {
                statement.execute(
                        "SELECT setval('\"%s\"', %d, false)".formatted(sequence.getKey(), sequence.getValue()));
            }
        }
    }

    private static List<String[]> references(Statement statement) throws SQLException {
        List<String[]> references = new ArrayList<>();
        try (ResultSet found = statement.executeQuery(REFERENCES)) {
            while (found.next()) {
                references.add(new String[] {found.getString(1), found.getString(2)});
            }
        }
        return references;
    }

    private static void copy(Connection connection, Table table, BackupFile file, LoadEvidenceRows evidence)
            throws SQLException, IOException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        String sql = "COPY %s (%s) FROM STDIN".formatted(BackupFile.qualifiedName(connection, table), table.columns());
        long copied;
        if (file.contents().sharesEvidence() && table.holdsEvidence()) {
            copied = evidence.into(new PGCopyOutputStream(postgres, sql), table);
        } else {
            try (InputStream rows = file.rows(table)) {
                copied = postgres.getCopyAPI().copyIn(sql, rows);
            }
        }
        if (copied != table.rows()) {
            throw new IOException(
                    "the table %s has %d rows instead of %d".formatted(table.name(), copied, table.rows()));
        }
    }
}
