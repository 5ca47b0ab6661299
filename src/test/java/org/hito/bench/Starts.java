package org.hito.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.hito.bench.Row.Aim;
import org.hito.bench.bare.BareStarter;

/**
 * Benchmarks Hito's restart time against that of a minimal Spring Boot application with Camunda, each with an existing
 * database.
 */
final class Starts {

    private static final int TURNS = 3;

    private Starts() {}

    static void measure(Table table, Path data) throws Exception {
        Path bare = data.resolveSibling("bare");
        double[] medians = Turns.medians(
                1,
                TURNS,
                List.of(
                        () -> start(Server.hito(data, List.of())),
                        () -> start(Server.jar(data, List.of())),
                        () -> bare(bare),
                        () -> bare(bare)));
        add(table, "start as a service with data present, beside a bare starter", medians[0], medians);
        add(table, "the same by java -jar hito.jar", medians[1], medians);
    }

    private static void add(Table table, String name, double hito, double... medians) throws IOException {
        table.add(Row.of(name, hito, medians[2], Row::seconds, Aim.atMost(1.5), medians[3] / medians[2]));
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
