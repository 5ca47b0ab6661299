package org.hito.bench;

import java.util.List;
import org.hito.bench.Row.Aim;

/** Compares the story, the diagram and the list of gate decisions with their reader's Home. */
final class HistoryPages {

    private static final Aim AIM = Aim.atMost(3);
    private static final int TURNS = 15;

    private HistoryPages() {}

    static void measure(Table table, Server server) throws Exception {
        for (String name : List.of("director", "auditor")) {
            Person reader = new Person(server.port, name);
            String initiative = Pages.operating(reader);
            Turns.Work home = () -> reader.open("/");
            for (String path : List.of(
                    initiative + "/story",
                    initiative + "/diagram",
                    "/gate-decisions",
                    "/gate-decisions?sort=-warnings")) {
                double[] medians = Turns.medians(TURNS, TURNS, List.of(() -> reader.open(path), home, home));
                table.add(Row.of(
                        name + " " + Links.withoutIds(path) + " / Home",
                        medians[0],
                        (medians[1] + medians[2]) / 2,
                        Row::millis,
                        AIM,
                        medians[2] / medians[1]));
            }
        }
    }
}
