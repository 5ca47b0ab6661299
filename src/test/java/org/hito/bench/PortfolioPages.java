package org.hito.bench;

import java.util.List;
import java.util.Map;
import org.hito.bench.Row.Aim;
import org.hito.journey.ApiClient;
import tools.jackson.databind.JsonNode;

/** Compares the list of projects with its reader's Home. */
final class PortfolioPages {

    private static final Aim AIM = Aim.atMost(2);
    private static final int TURNS = 15;

    private PortfolioPages() {}

    /** The last release, which creates the data, shares nothing. */
    static void shareAll(Server server) {
        ApiClient client = new ApiClient(server.port);
        for (JsonNode it : client.get("director", "/api/initiatives").body().path("items")) {
            client.post("director", "/api/initiatives/" + it.path("id").asString() + "/projects/sharing", Map.of())
                    .must(200);
        }
    }

    static void measure(Table table, Server server) throws Exception {
        for (String name : List.of("director", "auditor", "council1")) {
            Person reader = new Person(server.port, name);
            Turns.Work home = () -> reader.open("/");
            for (String path : List.of("/projects", "/projects?sort=-to-finance")) {
                double[] medians = Turns.medians(TURNS, TURNS, List.of(() -> reader.open(path), home, home));
                table.add(Row.of(
                        name + " " + path + " / Home",
                        medians[0],
                        (medians[1] + medians[2]) / 2,
                        Row::millis,
                        AIM,
                        medians[2] / medians[1]));
            }
        }
    }
}
