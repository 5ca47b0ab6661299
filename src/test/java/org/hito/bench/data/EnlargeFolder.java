package org.hito.bench.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.hito.platform.database.TestServer;

/**
 * Multiplies the demonstration data in a data folder, for manual inspection: {@code EnlargeFolder FOLDER TIMES}, while no
 * Hito runs on it. For an external database, the third argument is its JDBC URL with a superuser's name and password.
 */
public final class EnlargeFolder {

    private EnlargeFolder() {}

    public static void main(String[] args) throws SQLException, IOException {
        if (args.length < 2 || !args[1].matches("[1-9]\\d{0,4}")) {
            throw new IllegalArgumentException("Usage: EnlargeFolder FOLDER TIMES [JDBC-ADDRESS]");
        }
        long begin = System.nanoTime();
        int times = Integer.parseInt(args[1]);
        Path data = Path.of(args[0]);
        if (args.length > 2) {
            try (Connection superuser = DriverManager.getConnection(args[2])) {
                LargeData.grow(superuser, times, data);
            }
        } else {
            enlarge(data, times);
        }
        System.out.printf(
                "%s is %d times as large, after %d s%n", args[0], times, (System.nanoTime() - begin) / 1_000_000_000);
    }

    /** @param data the data folder of an instance that is not running */
    public static void enlarge(Path data, int times) throws SQLException, IOException {
        if (!Files.exists(data.resolve("postgres"))) {
            throw new IllegalArgumentException(data + " is no data folder with a database: start Hito on it once");
        }
        TestServer server = TestServer.startForBulkLoad(data);
        try (Connection superuser = server.superuser(TestServer.DATABASE)) {
            LargeData.grow(superuser, times, data);
        } finally {
            server.stop();
        }
    }
}
