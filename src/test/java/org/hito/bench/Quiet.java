package org.hito.bench;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.hito.platform.database.ServedDatabase;

/**
 * Makes a benchmark wait until the CPU and the database are idle, so that a server's background work after a bulk load
 * is not measured as page time.
 */
final class Quiet {

    /** The idle threshold, as a share of all cores. Polling itself uses a little. */
    private static final double IDLE = 0.2;

    private static final String AT_WORK =
            "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND pid <> pg_backend_pid() AND query_start < now() - interval '0.2 s'";

    private Quiet() {}

    /** @param data the data folder of the server whose database must become idle */
    static void await(Path data) throws Exception {
        OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        try (Connection superuser = new ServedDatabase(data).superuser("postgres")) {
            Awaitility.await("two quiet cores")
                    .atMost(Duration.ofMinutes(30))
                    .pollInterval(Duration.ofSeconds(1))
                    .during(Duration.ofSeconds(3))
                    .until(() -> machine.getCpuLoad() < IDLE && rests(superuser));
        }
    }

    private static boolean rests(Connection database) throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet count = statement.executeQuery(AT_WORK)) {
            return count.next() && count.getInt(1) == 0;
        }
    }
}
