package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Chamber.text;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Repairs what faults of the last release have left in its data, as its users would after the upgrade. */
record Repairs(Chamber chamber) {

    static final Operation REMOVE_DUPLICATE =
            Operation.post("/incidents/{incident}/remove").by(Who.ADMIN).grounds();

    private static final Operation ANNUL_PLEDGE = Operation.post("/records/contribution/{contribution}/annul")
            .by(Who.DIRECTOR)
            .grounds();

    void run() {
        chamber.setCareful(true);
        for (JsonNode incident : Chamber.ordered(
                chamber.client.get(Chamber.ADMIN, "/incidents").body().valueStream())) {
            if (incident.path("may").toString().contains("remove")) {
                must(new Attempt(chamber, REMOVE_DUPLICATE).variable("incident", text(incident, "/id")));
            } else {
                submitAgain(incident);
            }
        }
        List<String> projects =
                chamber.all("/projects").stream().map(it -> text(it, "/id")).toList();
        chamber.all("/contributions").stream()
                .filter(it -> it.hasNonNull("project") && !projects.contains(text(it, "/project")))
                .forEach(it -> must(new Attempt(chamber, ANNUL_PLEDGE).on("contribution", it)));
        chamber.setCareful(false);
    }

    private void submitAgain(JsonNode incident) {
        String director = text(chamber.read("/initiatives/" + text(incident, "/initiative")), "/director");
        Tasks.of(chamber, director).stream()
                .filter(is("/initiative/id", text(incident, "/initiative")).and(is("/name", text(incident, "/step"))))
                .forEach(it -> must(new Tasks(chamber).attempt(Tasks.COMPLETE, director, it)));
    }

    private static void must(Attempt attempt) {
        Reply reply = attempt.run();
        assertThat(reply.succeeded()).as("a repair: %s", reply.summary()).isTrue();
    }
}
