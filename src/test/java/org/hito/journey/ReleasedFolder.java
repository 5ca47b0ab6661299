package org.hito.journey;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.zip.GZIPInputStream;
import org.hito.testing.TestPostgres;
import org.hito.testing.TestPostgres.Database;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.util.FileSystemUtils;

/**
 * Restores the data written by a released version for the current one: its database in the test server, and a copy of its
 * files.
 */
record ReleasedFolder(Database database, Path data) {

    /** The time at which the folder is opened: just after its last recorded event. */
    static final String WRITTEN = "hito.test.written";

    static ReleasedFolder of(String commit) throws IOException, SQLException {
        Path released = Path.of("src/test/resources/released", commit);
        Path data = Files.createTempDirectory(Files.createDirectories(Path.of("target/test-data")), commit);
        FileSystemUtils.copyRecursively(released.resolve("data"), data);
        Database database = TestPostgres.empty();
        try (Connection owner = database.asOwner();
                BufferedReader dump = new BufferedReader(new InputStreamReader(
                        new GZIPInputStream(Files.newInputStream(released.resolve("hito.sql.gz"))),
                        StandardCharsets.UTF_8))) {
            restore(dump, owner);
        }
        return new ReleasedFolder(database, data);
    }

    /** Refreshes the sessions so that users stay signed in, because sessions expire by the system clock. */
    void open(DynamicPropertyRegistry settings, String written) throws SQLException {
        try (Connection owner = database.asOwner();
                Statement statement = owner.createStatement()) {
            statement.execute("UPDATE public.spring_session SET last_access_time = extract(epoch FROM now()) * 1000,"
                    + " expiry_time = extract(epoch FROM now() + interval '8 hours') * 1000");
        }
        settings.add("spring.datasource.url", database::url);
        settings.add("spring.flyway.url", database::url);
        settings.add("hito.data-dir", data::toString);
        settings.add(WRITTEN, () -> written);
    }

    /** A plain dump contains SQL, rows between COPY and {@code \.}, and psql commands, which are not needed here. */
    private static void restore(BufferedReader dump, Connection owner) throws IOException, SQLException {
        StringBuilder sql = new StringBuilder();
        try (Statement statement = owner.createStatement()) {
            for (String line = dump.readLine(); line != null; line = dump.readLine()) {
                if (line.startsWith("COPY ")) {
                    statement.execute(sql.toString());
                    sql.setLength(0);
                    copy(dump, owner.unwrap(PGConnection.class).getCopyAPI().copyIn(line));
                } else if (!line.startsWith("\\")) {
                    sql.append(line).append('\n');
                }
            }
            statement.execute(sql.toString());
        }
    }

    private static void copy(BufferedReader dump, CopyIn table) throws IOException, SQLException {
        for (String row = dump.readLine(); !row.equals("\\."); row = dump.readLine()) {
            byte[] bytes = (row + "\n").getBytes(StandardCharsets.UTF_8);
            table.writeToCopy(bytes, 0, bytes.length);
        }
        table.endCopy();
    }
}
