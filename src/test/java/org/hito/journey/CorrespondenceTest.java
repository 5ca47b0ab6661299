package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.testing.SendsTwice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/**
 * Tests an initiative's register of incoming and outgoing letters over HTTP: how they are numbered and who can find
 * them.
 */
@ExtendWith(SendsTwice.class)
class CorrespondenceTest extends ProjectJourney {

    private static final Map<String, Object> CORRECTION =
            Map.of("data", Map.of("party", "Gobernación"), "grounds", "Otro remitente");

    @Test
    void numbersRunByDirectionAndYearAndSurviveACorrection() {
        JsonNode first = file("INCOMING", "2025-03-01", "").must(201).body();
        client.post("secretary", "/api" + record(first) + "/correct", CORRECTION)
                .must(200);
        file("INCOMING", "2025-03-02", "").must(201);
        file("OUTGOING", "2025-03-03", "").must(201);
        file("INCOMING", "2026-01-02", "").must(201);
        file("INCOMING", "2026-01-03", " CC-77 ").must(201);

        assertThat(file("INCOMING", "2190-01-01", "cc-77").must(422).body().findValuesAsString("field"))
                .containsExactlyInAnyOrder("day", "number");
        JsonNode page = read("auditor", letters() + "?limit=3");
        assertThat(page.findValuesAsString("number")).containsExactly("CC-77", "E-2026-0001", "S-2025-0001");
        JsonNode rest =
                read("auditor", letters() + "?after=" + page.path("next").asString());
        assertThat(rest.findValuesAsString("number")).containsExactly("E-2025-0002", "E-2025-0001");
        assertThat(rest.findValuesAsString("party")).containsExactly("Alcaldía", "Gobernación");
        assertThat(read("auditor", "/api/tables/letters.json?initiative=" + initiative)
                        .findValuesAsString("number"))
                .hasSize(5);
        assertThat(read("auditor", letters() + "?q=alcaldia+cc-77").findValuesAsString("number"))
                .containsExactly("CC-77");
    }

    @Test
    void theNumberOfAnAnnulledLetterIsNotGivenAgain() {
        JsonNode first = file("INCOMING", "2024-03-01", "").must(201).body();
        client.post(
                        "secretary",
                        "/api/records/letter/" + first.path("id").asString() + "/annul",
                        Map.of("grounds", "Duplicada"))
                .must(200);

        file("INCOMING", "2024-03-02", "e-2024-0001").must(422);
        assertThat(file("INCOMING", "2024-03-02", "")
                        .must(201)
                        .body()
                        .path("number")
                        .asString())
                .isEqualTo("E-2024-0002");
    }

    @Test
    void onlyTheTeamAndAuditorsFindALetter() {
        JsonNode letter = file("INCOMING", today(), "").must(201).body();

        for (String path : List.of(
                "/api" + path(letter),
                letters(),
                "/api/search?q=" + initiative.substring(0, 8),
                "/api/tables/letters.json?initiative=" + initiative,
                "/api/initiatives/" + initiative + "/history")) {
            assertThat(read("auditor", path).toString()).as(path).contains(subject());
            assertThat(client.get("council1", path).raw().body()).as(path).doesNotContain(subject());
        }
        assertThat(page("secretary", "/initiatives/" + initiative + "/letters")).contains(path(letter));
        assertThat(page("secretary", path(letter))).contains(record(letter) + "/correct");
        assertThat(page("secretary", record(letter) + "/correct")).contains(subject());
        client.post("council1", "/api" + record(letter) + "/correct", CORRECTION)
                .must(404);
        client.post("auditor", "/api" + record(letter) + "/correct", CORRECTION).must(403);
    }

    private ApiClient.Answer file(String direction, String day, String number) {
        return client.post(
                "secretary",
                letters(),
                Map.of(
                        "data",
                        Map.of(
                                "direction",
                                direction,
                                "day",
                                day,
                                "number",
                                number,
                                "party",
                                "Alcaldía",
                                "subject",
                                subject())));
    }

    private static String record(JsonNode letter) {
        return "/records/letter/" + letter.path("id").asString();
    }

    private JsonNode read(String person, String path) {
        return client.get(person, path).must(200).body();
    }

    private String subject() {
        return "Convenio " + initiative.substring(0, 8);
    }

    private String letters() {
        return "/api/initiatives/" + initiative + "/letters";
    }

    private static String path(JsonNode letter) {
        return "/letters/" + letter.path("id").asString();
    }
}
