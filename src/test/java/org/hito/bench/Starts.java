package org.hito.bench;

import java.nio.file.Path;
import org.hito.bench.Row.Aim;
import org.hito.bench.bare.BareStarter;

/**
 * Benchmarks Hito's restart time against that of a minimal Spring Boot application with Camunda, each with an existing
 * database.
 */
final class Starts {

    private Starts() {}

    static void measure(Table table, Path data) throws Exception {
        Path bare = data.resolveSibling("bare");
        // the first start creates its database
        bare(bare);
        double before = bare(bare);
        double hito = start(Server.hito(data));
        double after = bare(bare);
        table.add(Row.of(
                "start of the service / bare starter",
                hito,
                (before + after) / 2,
                Row::seconds,
                Aim.atMost(1.7),
                after / before));
    }

    private static double start(Server server) {
        try (server) {
            return server.start.toNanos();
        }
    }

    private static double bare(Path folder) throws Exception {
        try (Server server = Server.of(BareStarter.class, "/", folder.resolveSibling("bare.log"), folder.toString())) {
            return server.start.toNanos();
        }
    }
}
