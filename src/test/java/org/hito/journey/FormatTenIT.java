package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/**
 * Tests upgrading from the data that Hito 0.2.0 wrote; see {@code released/18e81ffd/README.md}. The test of the
 * operating year runs last, because it changes what others read about the initiative "Energía".
 */
@TestMethodOrder(OrderAnnotation.class)
@AtDepth(Depth.THOROUGH)
class FormatTenIT extends ReleasedData {

    static final String COMMIT = "18e81ffd";
    static final String WRITTEN = "2026-12-26T21:38:00Z";
    private static final String DAY_BEFORE = "?at=2026-12-25";

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of(COMMIT).open(settings, WRITTEN);
    }

    @Override
    String commit() {
        return COMMIT;
    }

    @Override
    int kindsOfOpenTasks() {
        return 34;
    }

    @Test
    void theRecordsMatchTheAuditLog() {
        assertThat(get("auditor", "/api/audit/records").valueStream()).isEmpty();
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void theYearThatWasUnderWayIsReportedEvaluatedAndClosed() {
        String energy = people.initiative("Energía");
        assertThat(people.years(energy))
                .extracting(it -> it.path("status").asString())
                .containsExactly("APPROVED", "CLOSED", "CLOSED");

        people.work(
                energy,
                it -> !it.path("project").isObject(),
                () -> people.years(energy).get(0).path("status").asString().equals("PLANNING"));

        assertThat(people.years(energy))
                .extracting(it -> it.path("status").asString())
                .containsExactly("PLANNING", "CLOSED", "CLOSED", "CLOSED");
    }

    @Test
    void measurementsKeepTheirValuesAfterTheUpgrade() {
        String energy = people.initiative("Energía");
        List<JsonNode> indicators = client.get("auditor", "/api/initiatives/" + energy + "/indicators")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .toList();

        assertThat(indicators)
                .extracting(
                        it -> it.path("name").asString(),
                        it -> it.at("/last/value").asInt(),
                        it -> it.path("reading").asString(),
                        it -> it.path("series").asInt())
                .contains(
                        tuple("Ahorro en compras", 10, "BEHIND", 2),
                        tuple("Exportaciones", 318_000_000, "OFF_COURSE", 1),
                        tuple("Proveedores certificados", 58, "ON_COURSE", 1));
    }

    @Test
    void correctedStepShowsTheCurrentAnswerAndTheHistoryShowsTheCorrection() {
        String path = "/api/initiatives/" + people.initiative("Agroindustria");

        assertThat(client.get("auditor", path + "/dossier").must(200).body().toString())
                .contains("Vender frutas procesadas en tres países vecinos");
        assertThat(client.get("auditor", path + "/history?limit=100")
                        .must(200)
                        .body()
                        .toString())
                .contains("El estudio nombra otros mercados");
    }

    @Test
    void secretBallotsFromBeforeTheUpgradeAreCountedWithNewOnes() {
        String round = "/api/rounds/"
                + client.get("chair", "/api/rounds?limit=100")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .filter(it -> it.at("/item/title").asString().equals("Sede de la feria"))
                        .findFirst()
                        .orElseThrow()
                        .path("id")
                        .asString();

        for (String person : new String[] {"council2", "council3", "council4", "council5", "council6"}) {
            client.put(person, round + "/ballot", Map.of("data", Map.of("option", "1")))
                    .must(200);
        }

        JsonNode result = client.get("chair", round).must(200).body();
        assertThat(result.path("chosen").valueStream().map(JsonNode::asString)).containsExactly("Plaza Mayor");
        assertThat(result.at("/choice/options")
                        .valueStream()
                        .map(it -> it.path("votes").asInt()))
                .containsExactly(5, 2);
    }

    @Test
    void aNeedThatWasOpenCanBeAnswered() {
        String needs = "/api/initiatives/" + people.initiative("Energía") + "/needs?limit=100";
        JsonNode need = client.get("director", needs)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("what").asString().startsWith("Un laboratorio que certifique"))
                .findFirst()
                .orElseThrow();
        String path = "/api/needs/" + need.path("id").asString();

        client.post(
                        "director",
                        path + "/answer",
                        Map.of("data", Map.of("answer", "NOTHING", "words", "No hay quien lo financie este año")))
                .must(200);

        assertThat(client.get("director", path).must(200).body().toString()).contains("No hay quien lo financie");
    }

    @Test
    void councilConfirmsAnInitiativeImportedBeforeTheUpgrade() {
        String flowers = people.initiative("Flores del Oriente");
        String arrival = "/api/initiatives/" + flowers + "/arrival";
        assertThat(get("director", arrival).path("confirmation").asString()).isEqualTo("ASKED");

        people.work(
                flowers,
                it -> it.path("definition").asString().startsWith("vote-on"),
                () -> get("director", arrival).path("confirmation").asString().equals("CONFIRMED"));

        assertThat(get("director", "/api/initiatives/" + flowers).path("phase").asString())
                .isEqualTo("STRUCTURING");
    }

    @Test
    void anOpenFindingIsReassignedAndAnswered() {
        String finding = "/api/findings/"
                + get("auditor", "/api/findings").at("/items/0/id").asString();
        String owner = get("secretary", "/api/me").path("id").asString();

        client.post("auditor", finding + "/owner", Map.of("owner", owner)).must(200);
        people.work(
                "",
                it -> it.path("definition").asString().equals("answer-finding"),
                () -> get("auditor", finding).path("status").asString().equals("ANSWERED"));

        assertThat(get("auditor", finding).path("title").asString()).isEqualTo("Falta un recibo");
    }

    @Test
    void erasedPersonStaysErasedAfterTheUpgrade() {
        assertThat(get("admin", "/api/people?limit=100").toString())
                .contains("[borrado")
                .doesNotContain("Arbeláez");
        assertThat(get("auditor", "/api/audit?kind=person&limit=100").toString())
                .doesNotContain("Arbeláez");
    }

    @Test
    void asOfReadsWorkForADateBeforeTheUpgrade() {
        String textile = "/api/initiatives/" + people.initiative("Textil");
        assertThat(get("auditor", textile + DAY_BEFORE).path("name"))
                .isEqualTo(get("auditor", textile).path("name"));
        String begunLater = "/api/initiatives/" + people.initiative("Moda Infantil");
        client.get("auditor", begunLater).must(200);
        client.get("auditor", begunLater + DAY_BEFORE).must(404);
    }

    @Test
    void oldAuditEntriesAreSearchableByText() {
        assertThat(get("auditor", "/api/audit/search?words=Rionegro").path("items"))
                .isNotEmpty();
    }

    @Test
    void oldAuditEntriesAboutModelsAreSearchable() {
        assertThat(client.get("auditor", "/api/audit/search?kind=model")
                        .must(200)
                        .body()
                        .path("items"))
                .isNotEmpty();
    }

    @Test
    void oldAuditEntriesAreSearchableByKind() {
        assertThat(client.get("auditor", "/api/audit/search?kind=finding")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .map(it -> it.path("event").asString()))
                .isNotEmpty()
                .allMatch(it -> it.startsWith("finding."));
    }

    private JsonNode get(String person, String path) {
        return client.get(person, path).must(200).body();
    }
}
