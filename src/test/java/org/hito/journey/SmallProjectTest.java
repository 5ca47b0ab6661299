package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A small project takes one form and one decision to start, and the same to close, with the usual control of its money. */
class SmallProjectTest extends ProjectJourney {

    @Test
    void aDirectorStartsAndClosesAWorkshopWithTwoForms() {
        String id = approved(4_000_000);

        JsonNode started = project(id);
        assertThat(started.path("path").asString()).isEqualTo("SHORT");
        assertThat(started.path("score").isNull()).isTrue();
        assertThat(started.at("/budget/released").asInt()).isEqualTo(4_000_000);
        assertThat(started.at("/contributions/0/amount").asInt()).isEqualTo(4_000_000);
        assertThat(page("director", "/projects/" + id))
                .contains("No se requiere", "Cambiar el monto")
                .doesNotContain("antes de Hito");
        spendOfProject(id, 4_000_001, "Aula Norte").must(409);
        spendOfProject(id, 3_000_000, "Aula Norte").must(201);
        complete(id, Map.of("measured", 11, "accountsClosed", true, "approve", true))
                .must(200);

        assertThat(project(id).path("status").asString()).isEqualTo("CLOSED");
        assertThat(project(id).path("decisions").findValuesAsString("gate")).containsExactly("G2", "G4");
        assertThat(flagged("SAME_PERSON", id)).isZero();
        assertThat(List.of("/history?routine=true", "/diagram", "/gates/1"))
                .allSatisfy(it ->
                        assertThat(page("auditor", "/projects/" + id + it)).doesNotContain("??", "{score}"));
        assertRecordsMatchAuditLog();
    }

    @Test
    void anotherPersonsProposalIsDecidedAndCanBeCorrected() {
        propose("professional", 4_000_000, Map.of("approve", true)).must(422);
        String id = id(propose(
                "professional",
                4_000_000,
                Map.of("scope", List.of("OTHER_AGENDA"), "scopeExplanation", "El SENA no llega aquí")));
        assertThat(project(id).at("/flags/0/answer").asString()).isEqualTo("El SENA no llega aquí");
        spendOfProject(id, 1, "Aula Norte").must(409);

        next(id, "decide-gate", Map.of("decision", of("REWORK")));
        assertThat(page("professional", task(id).substring("/api".length()))).contains("fue devuelto en el paso G2");
        complete(id, Map.of("amount", 3_000_000, "confirmed", true)).must(200);
        next(id, "decide-gate");

        assertThat(project(id).at("/budget/released").asInt()).isEqualTo(3_000_000);
        assertThat(project(id).path("contributions").findValuesAsString("amount"))
                .singleElement()
                .asString()
                .startsWith("3000000");
        assertThat(project(id).at("/decisions/0/rework").asBoolean()).isTrue();
        assertRecordsMatchAuditLog();
    }

    @Test
    void anAmountAboveTheLimitOrAPayerOfUnknownKindIsRefused() {
        assertThat(propose("director", 30_000_001, Map.of()).must(422).body().toString())
                .contains("30.000.000");
        assertThat(propose(
                                "director",
                                30_000_000,
                                Map.of("payers", List.of(Map.of("contributor", "Fundación sin registro"))))
                        .must(422)
                        .body()
                        .toString())
                .contains("payers[0].kind");
        assertThat(project(approved(30_000_000)).path("gate").asString()).isEqualTo("G4");
    }

    @Test
    void aHigherAmountIsDecidedAgainAndAboveTheLimitNeedsTheFullGate() {
        String id = approved(20_000_000);
        spendOfProject(id, 5_000_000, "Aula Norte").must(201);

        changeAmount(id);
        complete(id, Map.of("amount", 19_000_000, "confirmed", true)).must(422);
        complete(id, Map.of("amount", 25_000_000, "confirmed", true, "approve", true))
                .must(200);
        assertThat(project(id).at("/budget/released").asInt()).isEqualTo(25_000_000);

        changeAmount(id);
        complete(id, Map.of("amount", 31_000_000, "confirmed", true, "approve", true))
                .must(200);
        JsonNode grown = project(id);
        assertThat(grown.path("path").asString()).isEqualTo("FULL");
        assertThat(grown.at("/budget/released").asInt()).isEqualTo(25_000_000);
        assertThat(grown.at("/budget/spent").asInt()).isEqualTo(5_000_000);
        assertThat(form(id).at("/data/executionParts/0/amount").asInt()).isEqualTo(6_000_000);
        assertThat(form(id).at("/data/contributions/0/amount").asInt()).isEqualTo(31_000_000);

        next(id, "formulate-project");
        assertThat(project(id).path("unmet").toString()).contains("Al menos una empresa aporta");
        assertThat(project(id).path("contributions")).hasSize(1);
        assertRecordsMatchAuditLog();
    }

    @Test
    void aReopenedProjectKeepsItsPathAndCanStillGrow() {
        String id = approved(4_000_000);
        client.post("director", "/api/projects/" + id + "/cancel", Map.of("grounds", "Se aplazó el taller"))
                .must(200);
        reopen("director", id).must(200);
        assertThat(tasks("director", id).getFirst().path("definition").asString())
                .isEqualTo("close-small-project");

        changeAmount(id);
        complete(id, Map.of("amount", 40_000_000, "confirmed", true)).must(200);

        assertThat(project(id).path("gate").asString()).isEqualTo("G2");
        assertThat(tasks("director", id).getFirst().path("definition").asString())
                .isEqualTo("formulate-project");
    }

    @Test
    void smallProjectsThatShareAPayeeAndExceedTheLimitAreFlaggedOnce() {
        String first = approved(14_000_000);
        String second = approved(16_000_000);
        String third = approved(1_000_000);
        for (String id : List.of(first, second, third, third)) {
            spendOfProject(id, 1_000, "Eventos Partidos S.A.S.").must(201);
        }

        assertThat(Stream.of(first, second, third).map(it -> flagged("SPLIT_PROJECT", it)))
                .containsExactly(0L, 0L, 1L);
    }

    @Test
    void aRepetitionCopiesTheDescriptionButNoDatesOrPledges() {
        String id = approved(4_000_000);

        JsonNode small = client.get("director", "/api/forms/propose-small-project?about=" + id)
                .must(200)
                .body()
                .path("data");
        JsonNode full = client.get("director", "/api/forms/propose-project?about=" + id)
                .must(200)
                .body()
                .path("data");

        assertThat(small.propertyNames())
                .containsExactlyInAnyOrder(
                        "name", "kind", "summary", "bottleneck", "amount", "result", "baseline", "target");
        assertThat(full.path("executionEstimate").asInt()).isEqualTo(4_000_000);
        assertThat(page("director", "/projects/" + id + "/repeat")).contains("4000000");
        assertThat(page("director", "/projects/" + id + "/small-repetition?amount=5000000"))
                .contains("Taller de costeo", "5.000.000");
        client.get("council1", "/api/forms/propose-project?about=" + id).must(404);
    }

    @Test
    void aProposalIsSharedOnlyIfItSaysSo() {
        String silent = approved(1_000_000);
        String shared = id(propose("director", 1_000_000, Map.of("shared", true)));

        assertThat(client.get("council1", "/api/initiatives/" + initiative + "/project-summaries")
                        .must(200)
                        .body()
                        .findValuesAsString("id"))
                .contains(shared)
                .doesNotContain(silent);
        assertThat(page("director", "/initiatives/" + initiative + "/small-projects/new"))
                .containsPattern("name=\"shared\"[^>]*checked");
    }

    @Test
    void thePageDeductsWriteOffsFromItsPledges() {
        String id = approved(4_000_000);
        String pledge = project(id).at("/contributions/0/id").asString();

        client.post(
                        "director",
                        "/api/contributions/" + pledge + "/write-off",
                        Map.of("amount", 1_250_000, "grounds", "La Cámara recortó su aporte"))
                .must(200);

        assertThat(page("director", "/projects/" + id)).containsSubsequence("Aportes comprometidos", "2.750.000 COP");
    }

    @Test
    void aCouncilFindsNothingOfAnUnsharedProjectInTheHistoryOrAmongTheActors() {
        String id = id(propose(
                "director",
                4_000_000,
                Map.of(
                        "approve",
                        true,
                        "payers",
                        List.of(Map.of("contributor", "Fundación Oculta", "kind", "SUPPORT_PRIVATE")))));
        changeAmount(id);
        complete(id, Map.of("confirmed", true, "approve", true)).must(200);
        String home = "/initiatives/" + initiative;
        String[] secrets = {
            "Fundación Oculta",
            "Ofertas costeadas",
            "Taller de costeo",
            "small-project",
            "Ajustar la propuesta",
            project(id).path("reference").asString()
        };

        assertThat(client.get("director", "/api" + home + "/history?limit=200")
                        .must(200)
                        .body()
                        .toString())
                .contains(secrets[0], secrets[1]);
        assertThat(List.of(
                        "/api" + home + "/history?limit=200",
                        "/api" + home + "/actors",
                        "/api/actors?initiative=" + initiative,
                        "/api/events?initiative=" + initiative))
                .allSatisfy(it -> assertThat(client.get("council1", it).raw().body())
                        .as(it)
                        .doesNotContain(secrets));
        JsonNode found =
                client.get("council1", "/api/search?q=Oculta").must(200).body();
        assertThat(found.toString())
                .as("the community's directory has it, but not for this initiative")
                .doesNotContain(initiative);
        assertThat(client.get("council1", "/api" + found.at("/results/0/url").asString())
                        .must(200)
                        .body()
                        .toString())
                .doesNotContain(initiative);
        assertThat(client.get("director", "/api/search?q=Oculta")
                        .must(200)
                        .body()
                        .toString())
                .contains(initiative);
        assertThat(List.of("/history?routine=true", "/story", "/actors", "/results"))
                .allSatisfy(it -> assertThat(page("council1", home + it)).as(it).doesNotContain(secrets));
    }

    @Test
    void aDraftIsNotMistakenForANewAmountAndFollowsItsProjectToTheFullForm() {
        String home = "/initiatives/" + initiative;
        String draft = "/api/forms/propose-small-project/draft?initiative=" + initiative;
        client.put(
                        "director",
                        draft,
                        Map.of(
                                "data",
                                Map.of(
                                        "name",
                                        "Taller que creció",
                                        "amount",
                                        31_000_000,
                                        "result",
                                        "Ofertas",
                                        "shared",
                                        false)))
                .must(204);

        assertThat(page("director", home + "/small-projects/new?amount=12000000"))
                .contains("Usted indicó 12.000.000 pesos", "suma 31.000.000");
        assertThat(page("director", home + "/projects/new?amount=31000000"))
                .contains("Taller que creció", "31.000.000")
                .doesNotContain("Usted indicó");
        assertThat(page("director", home + "/projects/new?amount=31000000"))
                .containsPattern("name=\"shared\"")
                .doesNotContainPattern("<input(?=[^>]*name=\"shared\")[^>]*checked");
    }

    private String approved(long amount) {
        return id(propose("director", amount, Map.of("approve", true)));
    }

    private static String id(ApiClient.Answer answer) {
        return answer.must(201).body().path("id").asString();
    }

    private ApiClient.Answer propose(String person, long amount, Map<String, Object> more) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "name",
                "Taller de costeo",
                "kind",
                "TRAINING",
                "summary",
                "Para doce talleres",
                "bottleneck",
                "No conocen sus costos",
                "startsOn",
                today(),
                "endsOn",
                today()));
        data.putAll(Map.of(
                "amount", amount, "result", "Ofertas costeadas", "baseline", 2, "target", 12, "confirmed", true));
        data.put("payers", List.of(Map.of("contributor", "Cámara del Valle Alto", "kind", "SUPPORT_MIXED")));
        data.putAll(more);
        return client.post(person, "/api/initiatives/" + initiative + "/small-projects", Map.of("data", data));
    }

    private void changeAmount(String id) {
        client.post("professional", "/api/projects/" + id + "/change-amount", Map.of())
                .must(200);
    }

    private String task(String id) {
        return "/api/tasks/" + tasks("director", id).getFirst().path("id").asString();
    }

    private JsonNode form(String id) {
        return client.get("director", task(id) + "/form").must(200).body();
    }

    /** Completes the open task with its initial answers and these. */
    private ApiClient.Answer complete(String id, Map<String, Object> answers) {
        JsonNode form = form(id);
        ObjectNode data = (ObjectNode) form.path("data");
        form.path("schema")
                .findParents("readonly")
                .forEach(it -> data.remove(it.path("key").asString()));
        return client.post("director", task(id) + "/complete", Map.of("data", data.setAll((ObjectNode) of(answers))));
    }
}
