package org.hito.journey;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.HitoCommandLine;
import org.hito.platform.backup.DatabaseOwnerCredentials;
import org.hito.platform.backup.TakeBackup;
import org.hito.testing.TestPostgres;
import org.hito.testing.TestPostgres.Database;

/** A database with its data folder, and the commands that an operator runs on them. */
record Installation(Database database, Path data) {

    record Result(int exitCode, String output) {}

    static Installation released(String commit) throws IOException, SQLException {
        ReleasedFolder folder = ReleasedFolder.of(commit);
        return new Installation(folder.database(), folder.data());
    }

    static Installation empty(Path data) {
        return new Installation(TestPostgres.empty(), data);
    }

    List<String> settings() {
        return List.of(
                "--spring.datasource.url=" + database.url(),
                "--spring.datasource.username=" + database.application(),
                "--spring.datasource.password=" + database.applicationPassword(),
                "--spring.flyway.user=" + database.owner(),
                "--spring.flyway.password=" + database.ownerPassword(),
                "--hito.data-dir=" + data);
    }

    Result run(String command, Path argument) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream screen = new PrintStream(output, true);
        String[] line = Stream.concat(settings().stream(), Stream.of(command, argument.toString()))
                .toArray(String[]::new);
        return new Result(HitoCommandLine.run(screen, screen, line).orElseThrow(), output.toString());
    }

    TakeBackup backup() {
        return new TakeBackup(
                new DatabaseOwnerCredentials(
                        database.url(), database.owner(), database.ownerPassword(), database.application()),
                data);
    }

    static Path onlyFile(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findFirst().orElseThrow();
        }
    }

    /** Runs SQL as the owner of the tables, and returns the first column of its rows, if there are any. */
    List<String> sql(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection owner = database.asOwner();
                Statement statement = owner.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    /** The next value of each sequence. */
    Map<String, Long> sequences() throws SQLException {
        Map<String, Long> next = new TreeMap<>();
        for (String name : sql("SELECT sequencename FROM pg_sequences")) {
            next.put(
                    name,
                    Long.valueOf(sql("SELECT last_value + is_called::int FROM " + name)
                            .get(0)));
        }
        return next;
    }
}
