package org.hito.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** Saves a database's rows as one file per table, and loads them into any database with the same migrations. */
final class DatabaseRowFiles {

    /** Lists the tables, including those with earlier row versions. The names also serve as file names. */
    private static final String TABLES = """
            SELECT quote_ident(n.nspname) || '.' || quote_ident(c.relname) FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind = 'r' AND n.nspname IN ('public', 'hito_was')
            """;

    private static final String SEQUENCES = """
            SELECT format('SELECT setval(%L, %s)', quote_ident(schemaname) || '.' || quote_ident(sequencename), last_value)
            FROM pg_sequences WHERE schemaname IN ('public', 'hito_was') AND last_value IS NOT NULL
            """;

    private final Path folder;

    DatabaseRowFiles(Path folder) {
        this.folder = folder;
    }

    /** Reads one consistent snapshot, so that a concurrent change is in all tables or in none. */
    void save(Connection from) throws SQLException, IOException {
        from.setAutoCommit(false);
        from.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        Files.createDirectories(folder);
        try (Statement statement = from.createStatement()) {
            CopyManager copy = from.unwrap(PGConnection.class).getCopyAPI();
            for (String table : column(statement, TABLES)) {
                try (OutputStream rows = Files.newOutputStream(folder.resolve(table))) {
                    copy.copyOut("COPY " + table + " TO STDOUT (FORMAT binary)", rows);
                }
            }
            Files.write(folder.resolve("sequences.sql"), column(statement, SEQUENCES));
        }
        from.rollback();
    }

    /**
     * Replaces the rows that the migrations created. The rows are already consistent, so foreign key checks and triggers are
     * skipped.
     */
    void loadInto(Connection superuser) throws SQLException, IOException {
        superuser.setAutoCommit(false);
        try (Statement statement = superuser.createStatement()) {
            List<String> tables = column(statement, TABLES);
            statement.execute("SET session_replication_role = replica");
            statement.execute("TRUNCATE " + String.join(", ", tables));
            CopyManager copy = superuser.unwrap(PGConnection.class).getCopyAPI();
            for (String table : tables) {
                try (InputStream rows = Files.newInputStream(folder.resolve(table))) {
                    copy.copyIn("COPY " + table + " FROM STDIN (FORMAT binary, FREEZE)", rows);
                }
            }
            for (String sequence : Files.readAllLines(folder.resolve("sequences.sql"))) {
                statement.execute(sequence);
            }
        }
        superuser.commit();
    }

    private static List<String> column(Statement statement, String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
