package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

class ReopenProjectTest extends ProjectJourney {

    private static final Map<String, JsonNode> CANCEL = Map.of("decision", of("KILL"));

    @Autowired
    Clock clock;

    @Test
    void aProjectReturnsToEachGateWithoutNewMoney() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        cancelReopenAndPass(id);
        for (String work : List.of("screen-project", "formulate-project", "report-progress", "report-results")) {
            next(id, work);
            cancelReopenAndPass(id);
        }

        assertThat(project(id).path("status").asString()).isEqualTo("CLOSED");
        reopen("director", id).must(409);
    }

    private void cancelReopenAndPass(String id) {
        JsonNode before = project(id);
        next(id, "decide-gate", CANCEL);
        JsonNode after = reopen("director", id).must(200).body();
        for (String field : List.of("gate", "status", "budget", "endedAt")) {
            assertThat(after.path(field)).as(field).isEqualTo(before.path(field));
        }
        assertRecordsMatchAuditLog();
        next(id, "decide-gate");
    }

    @Test
    void onlyTheDeciderReopensItWithReasonsAndThePastStaysAsItWas() {
        String id = propose(Map.of());
        next(id, "decide-gate", CANCEL);
        String path = "/projects/" + id;
        reopen("professional", id).must(403);
        reopen("auditor", id).must(403);
        reopen("advisor9", id).must(404);
        client.post("director", "/api" + path + "/reopen", Map.of("grounds", " "))
                .must(422);
        assertThat(page("professional", path)).doesNotContain(path + "/reopen");
        assertThat(page("director", path)).contains(path + "/reopen");
        Instant cancelled = clock.instant();

        submitPage(302, path + "/reopen", "grounds", "Llegó el aliado");

        reopen("director", id).must(409);
        assertThat(page("director", path + "/history")).contains("Llegó el aliado");
        assertThat(page("director", path + "/diagram")).contains("CallActivity_Idea");
        JsonNode past = client.get("director", "/api" + path + "?at=" + cancelled)
                .must(200)
                .body();
        assertThat(past.path("status").asString()).isEqualTo("KILLED");
        assertThat(past.path("may")).isEmpty();
    }

    @Test
    void aRejectedProjectNeedsANewVote() {
        String id = propose(MACRO);
        List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")
                .forEach(it -> next(id, it));
        vote(id, "REJECT");

        reopen("director", id).must(403);
        reopen("chair", id).must(200);

        assertThat(tasks("director", id)).isEmpty();
        assertThat(project(id).path("gate").asString()).isEqualTo("G2");
        vote(id, "APPROVE");
        assertThat(project(id).path("gate").asString()).isEqualTo("G3");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aReopenedProjectEndsWithItsInitiativeForGood() {
        String id = propose(Map.of());
        next(id, "decide-gate", CANCEL);
        reopen("director", id).must(200);

        client.post("director", "/api/initiatives/" + initiative + "/withdraw", Map.of("grounds", "Sin respaldo"))
                .must(200);

        assertThat(tasks("director", id)).isEmpty();
        reopen("director", id).must(409);
    }
}
