package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** On the full path, a project is corrected without going back a stage, and can be repeated. */
class ProjectCorrectionTest extends ProjectJourney {

    private static final Map<String, JsonNode> REWORK = Map.of("decision", of("REWORK"));

    @Test
    void eachGateReturnsTheProjectToTheStageThatItHasFinished() {
        String id = propose(Map.of());
        next(id, "decide-gate", REWORK);
        for (String work :
                List.of("revise-idea", "screen-project", "formulate-project", "report-progress", "report-results")) {
            next(id, work);
            if (!work.equals("revise-idea")) {
                next(id, "decide-gate", REWORK);
                next(id, work);
            }
            next(id, "decide-gate");
        }

        assertThat(project(id).path("status").asString()).isEqualTo("CLOSED");
        assertThat(project(id)
                        .path("decisions")
                        .valueStream()
                        .filter(it -> it.path("rework").asBoolean()))
                .hasSize(5)
                .allMatch(it -> it.path("decision").asString().equals("RECYCLE"));
        assertThat(flagged("SAME_PERSON", id)).isOne();
        assertRecordsMatchAuditLog();
    }

    @Test
    void aFormSaysWhatItsGateWillRefuse() {
        String id = propose(Map.of());
        next(id, "decide-gate");

        assertThat(submit(id, "severalFirms", false).path("warnings").toString())
                .contains("GATE_REQUIREMENT_UNMET", "Beneficia a varias empresas");
    }

    @Test
    void aCouncilReadsTheRisksAndItsReturnIsACorrection() {
        String id = propose(MACRO);
        next(id, "decide-gate");
        next(id, "screen-project");
        next(id, "decide-gate");
        submit(id, "risks", List.of(Map.of("risk", "Se demora la licencia")));
        assertThat(page("council1", "/rounds/" + player.newestRound(initiative)))
                .contains("Se demora la licencia");

        vote(id, "RETURN");
        submit(id, "risks", List.of());

        assertThat(page("council1", "/rounds/" + player.newestRound(initiative)))
                .doesNotContain("no señala riesgos");
    }

    @Test
    void aRepetitionCopiesTheDeliverablesWithoutTheirDates() {
        String earlier = propose(Map.of());
        for (String step : List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")) {
            next(earlier, step);
        }
        JsonNode form = client.get("director", "/api/forms/propose-project?about=" + earlier)
                .must(200)
                .body();
        assertThat(form.path("data").has("strategicFit")).isFalse();
        String id = client.post(
                        "director",
                        "/api/projects/" + earlier + "/repetition",
                        Map.of("data", new SchemaFiller(() -> "", Map.of()).fill(form)))
                .must(201)
                .body()
                .path("id")
                .asString();
        for (String step : List.of("decide-gate", "screen-project", "decide-gate")) {
            next(id, step);
        }

        JsonNode initial = client.get(
                        "director",
                        "/api/tasks/"
                                + tasks("director", id).getFirst().path("id").asString() + "/form")
                .must(200)
                .body()
                .path("data");

        assertThat(initial.at("/deliverables/0").propertyNames())
                .contains("deliverable", "owner")
                .doesNotContain("startsOn", "dueOn");
        assertThat(initial.at("/deliverables/0/deliverable"))
                .isEqualTo(project(earlier).at("/deliverables/0/deliverable"));
        assertThat(initial.has("contributions")).isFalse();
    }

    private JsonNode submit(String id, String field, Object value) {
        String task =
                "/api/tasks/" + tasks("director", id).getFirst().path("id").asString();
        ObjectNode answers = new SchemaFiller(() -> "", Map.of("evidence", of(List.of())))
                .fill(client.get("director", task + "/form").must(200).body());
        return client.post("director", task + "/complete", Map.of("data", answers.set(field, of(value))))
                .must(200)
                .body();
    }
}
