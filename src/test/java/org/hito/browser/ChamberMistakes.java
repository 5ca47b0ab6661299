package org.hito.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;

import com.jayway.jsonpath.JsonPath;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Api;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;

/**
 * The steps of {@code AnotherChamberIT} in which an initiative's director makes typical mistakes and fixes them. She
 * enters most wrong records through the REST API, and corrects or annuls them all on the web pages.
 */
final class ChamberMistakes {

    private static final String GROUNDS = "Error de digitación";
    private static final int MAX_TASKS = 5;

    private final PlainVisitor visitor;
    private final Api api;
    private final UUID director;
    private final String initiative;
    private final LocalDate today;

    /** @param initiative its page */
    ChamberMistakes(PlainVisitor visitor, Api api, UUID director, String initiative, LocalDate today) {
        this.visitor = visitor;
        this.api = api;
        this.director = director;
        this.initiative = initiative;
        this.today = today;
    }

    void offerAServiceBeforeAnyFirmExists() {
        String service = offerService("Curso de poda");
        assertThat(visitor.open("/services/" + service).text())
                .contains("Registre primero la que recibió el servicio")
                .doesNotContain("Registrar una entrega");
        annul("service", service);
    }

    /** Recalls the submitted milestone and submits it again. Returns the page of the new vote. */
    String submitTheMilestoneTooEarly() {
        String first = openRound().orElseThrow();
        visitor.open(first).send(visitor.formTo("/recall").fill("grounds", "Faltaba revisarlo"));
        assertThat(get(first).path("status").asString()).isEqualTo("WITHDRAWN");

        visitor.open("/inbox").follow("/tasks/", "Responder");
        assertThat(visitor.text()).contains("se retiró antes de la votación").doesNotContain("devolvió");
        visitor.send(visitor.form().answer().tick("reopen"), "complete");
        for (int step = 0; step < MAX_TASKS && openRound().isEmpty(); step++) {
            Answers.submit(visitor, visitor.open("/inbox").follow("/tasks/", "").form());
        }

        assertThat(openRound()).isPresent().get().isNotEqualTo(first);
        return openRound().orElseThrow();
    }

    /**
     * @param firmName a firm that takes part in the initiative
     * @param colleague the name of another member of the team
     */
    void correctOtherMistakes(String firmName, String colleague) {
        String firm = get("/actors?q=" + firmName).at("/items/0/id").asString();
        String other = enrolAnotherFirm();
        assertAll(
                () -> correctIndicatorsAndMeasurements(colleague),
                () -> correctAServiceAndItsDelivery(firm, other),
                () -> correctANeedAndAnExportStep(firm, other),
                this::correctACommentAndACommunication,
                () -> correctAContact(firm),
                () -> correctANetworkEvent(List.of(firm, other)),
                this::withdrawAConfidentialFile,
                this::removeTrials,
                this::renameTheInitiative);
    }

    private void correctIndicatorsAndMeasurements(String colleague) {
        String wrong = defineIndicator("Empleos");
        String indicator = defineIndicator("Fincas sertificadas");
        String page = "/indicators/" + indicator;
        correct(
                "indicator",
                indicator,
                form -> form.fill("name", "Fincas certificadas")
                        .fill("unit", "fincas")
                        .pick("responsible", colleague)
                        .fill("targets[0].value", "35"));
        assertThat(visitor.open(page).text()).contains("Fincas certificadas", colleague);
        assertThat(get(page).path("unit").asString()).isEqualTo("fincas");
        assertThat(get(page).at("/targets/0/value").asInt()).isEqualTo(35);

        String measurement =
                enter("/indicators/" + wrong + "/measurements", Map.of("value", 12, "day", today, "source", "Censo"));
        LocalDate day = today.minusDays(9);
        correct(
                "measurement",
                measurement,
                form -> form.pick("indicator", "Fincas certificadas").fill("day", day.toString()));
        assertThat(get("/indicators/" + wrong).hasNonNull("last")).isFalse();
        assertThat(get(page).path("last").toString()).contains("12", day.toString());
    }

    private void correctAServiceAndItsDelivery(String firm, String wrongFirm) {
        String service = offerService("Curso de cata");
        correct("service", service, form -> form.fill("name", "Curso de tueste"));
        assertThat(get("/services/" + service).path("name").asString()).isEqualTo("Curso de tueste");

        Map<String, Object> data = Map.of("service", service, "firm", wrongFirm, "day", today, "notes", "Asistió");
        String delivery = enter("/service-deliveries", data);
        api.call(409, director, "POST /api/service-deliveries", Map.of("data", data));
        correct("delivery", delivery, form -> form.fill("firm", firm));

        // The wrong firm has its free service back, and the right one has used it.
        enter("/service-deliveries", data);
        api.call(
                409,
                director,
                "POST /api/service-deliveries",
                Map.of("data", Map.of("service", service, "firm", firm, "day", today, "notes", "Otra vez")));
    }

    private void correctANeedAndAnExportStep(String firm, String other) {
        String need = enter(
                initiative + "/needs",
                Map.of(
                        "firm",
                        other,
                        "what",
                        "Vender en Panamá",
                        "area",
                        "MARKETS",
                        "source",
                        "VISIT",
                        "saidOn",
                        today));
        correctAndAnnul("need", need, "what", "Vender en Panamá", "Vender en Chile", initiative + "/needs");

        String step = enter(
                initiative + "/markets",
                Map.of(
                        "firm", firm,
                        "market", "EC",
                        "stage", "REGULAR",
                        "reachedOn", today,
                        "evidence", "Factura",
                        "helped", "NOTHING"));
        correct("market-step", step, form -> form.fill("market", "PE"));
        assertThat(get(initiative + "/markets").toString()).contains("Perú").doesNotContain("Ecuador");
        annul("market-step", step);
        assertThat(get(initiative + "/markets").toString()).doesNotContain("Perú");
    }

    private void correctACommentAndACommunication() {
        String todo = enter(initiative + "/todos", Map.of("title", "Cotizar", "assignee", director, "due", today));
        String comment = api.call(201, director, "POST /api/comments/todos/" + todo, Map.of("text", "Falta la tarima"))
                .path("id")
                .asString();
        String wrong = "Falta la tarima";
        correctAndAnnul("comment", comment, "text", wrong, "Falta la carpa", initiative + "/comments", wrong);

        String list = initiative + "/communications";
        String communication = enter(
                list,
                Map.of(
                        "audience",
                        "FIRMS",
                        "means",
                        List.of("WEBSITE"),
                        "told",
                        "Feria de marzo",
                        "day",
                        today,
                        "reach",
                        90));
        correctAndAnnul("communication", communication, "told", "Feria de marzo", "Feria de abril", list);
    }

    private void correctAContact(String firm) {
        String list = "/actors/" + firm + "/contacts";
        String contact = enter(
                list,
                Map.of(
                        "name", "Otilia Brand",
                        "mail", "otilia@cumbre.example",
                        "purpose", "SERVICES",
                        "obtained", "IN_WRITING",
                        "consentedOn", today,
                        "consented", true));
        correct("contact", contact, form -> form.fill("name", "Odilia Brandt").tick("consented", "true"));
        assertThat(get(list).toString()).contains("Odilia Brandt").doesNotContain("Otilia");
        annul("contact", contact);
        assertThat(get(list).toString()).doesNotContain("Odilia");
    }

    private void correctANetworkEvent(List<String> firms) {
        String network = "/networks/"
                + enter(
                        initiative + "/networks",
                        Map.of(
                                "name", "Red del Río",
                                "purpose", "Comprar",
                                "foundedOn", today.minusDays(30),
                                "firms", firms,
                                "rules", "Un voto"));
        Map<String, Object> data =
                Map.of("kind", "PURCHASE", "day", today, "firms", firms, "words", "Compraron sacos", "amount", 9000);
        api.call(200, director, "POST /api" + network + "/events", Map.of("data", data));
        String event = get(network).at("/events/0/id").asString();
        correctAndAnnul("network-event", event, "words", "Compraron sacos", "Compraron abono", network);
    }

    private void withdrawAConfidentialFile() throws Exception {
        String answer = api.mvc()
                .perform(multipart("/api/documents")
                        .file(new MockMultipartFile("file", "nomina.pdf", "application/pdf", Answers.PDF.buffer))
                        .param("initiative", id(initiative))
                        .with(api.as().person(director)))
                .andReturn()
                .getResponse()
                .getContentAsString();
        String file = JsonPath.read(answer, "$.id");
        assertThat(visitor.open("/documents/" + file + "/details").text()).contains("nomina.pdf");

        annul("document", file);

        assertThat(visitor.open(initiative + "/history").text()).doesNotContain("nomina.pdf");
        api.call(404, director, "GET /api/documents/" + file, null);
    }

    /** The second trial has money, so it cannot be annulled. */
    private void removeTrials() {
        String empty = register("Ensayo vacío");
        String funded = register("Ensayo con aporte");
        String pledge = enter(
                "/contributions",
                Map.of(
                        "initiative", id(funded),
                        "project", "INITIATIVE",
                        "contributor", "Fundación Ensayo",
                        "source", "LOCAL",
                        "form", "CASH",
                        "amount", 1_000_000,
                        "currency", "COP",
                        "due", today.plusMonths(1),
                        "purpose", "Estudios"));
        String organisation =
                get("/actors?q=Fundación Ensayo").at("/items/0/id").asString();
        assertThat(visitor.open("/reports").text()).contains("Ensayo vacío", "Ensayo con aporte");
        assertThat(visitor.open("/records/initiative/" + id(funded) + "/annul").text())
                .contains("márquela como prueba");

        annul("initiative", id(empty));
        annul("contribution", pledge);
        annul("organisation", organisation);
        visitor.open(funded).send(visitor.formTo("/trial").fill("grounds", "Era una prueba"));

        assertThat(visitor.open("/reports").text()).doesNotContain("Ensayo");
        assertThat(visitor.open("/initiatives").text()).contains("De prueba").doesNotContain("Ensayo vacío");
        assertThat(visitor.open("/actors").text()).doesNotContain("Fundación Ensayo");
    }

    private void renameTheInitiative() {
        assertThat(get(initiative).path("phase").asString()).isEqualTo("STRATEGY");

        correct("initiative", id(initiative), form -> form.fill("name", "Cafés especiales"));

        assertThat(visitor.open("/reports").text()).contains("Cafés especiales");
    }

    private String enrolAnotherFirm() {
        String taxId = new TaxId("900123456").toString();
        String firm = enter(
                "/actors",
                Map.of(
                        "name", "Trilladora El Roble",
                        "kind", "FIRM",
                        "taxId", taxId,
                        "size", "SMALL",
                        "chainLinks", List.of("FINAL_GOODS"),
                        "constituted", true,
                        "municipality", "Neira"));
        enter(initiative + "/enrolments", Map.of("taxId", taxId, "chainLink", "FINAL_GOODS", "why", "Trilla café."));
        get("/tasks")
                .path("items")
                .valueStream()
                .filter(it -> it.toString().contains("decide-enrolment"))
                .forEach(it -> api.call(
                        200,
                        director,
                        "POST /api/tasks/" + it.path("id").asString() + "/complete",
                        Map.of("data", Map.of("decision", "ENROL"))));
        return firm;
    }

    private String offerService(String name) {
        return enter(
                "/services",
                Map.of(
                        "initiative",
                        id(initiative),
                        "name",
                        name,
                        "line",
                        "TRAINING",
                        "charging",
                        "FREE",
                        "description",
                        "Veinte horas"));
    }

    private String defineIndicator(String name) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "subject", "INITIATIVE",
                "name", name,
                "unit", "personas",
                "direction", "UP",
                "area", "FIRMS",
                "level", "FINAL",
                "source", "Encuesta",
                "responsible", "marta",
                "frequency", "MONTHLY",
                "targets", List.of(Map.of("value", 20, "by", today.plusYears(1)))));
        data.putAll(
                Map.of("known", "YES", "baseline", 10, "baselineDate", today.minusYears(1), "baselineSource", "Censo"));
        return enter(initiative + "/indicators", data);
    }

    /** Returns the page of the new initiative. */
    private String register(String name) {
        Answers.submit(visitor.open("/initiatives/new"), visitor.form().fill("name", name));
        return visitor.path();
    }

    /** @param shownOn the API path that shows the record */
    private void correctAndAnnul(String type, String id, String field, String wrong, String right, String shownOn) {
        correctAndAnnul(type, id, field, wrong, right, shownOn, GROUNDS);
    }

    private void correctAndAnnul(
            String type, String id, String field, String wrong, String right, String shownOn, String inHistory) {
        correct(type, id, form -> form.fill(field, right));
        assertThat(get(shownOn).toString()).contains(right).doesNotContain(wrong);
        assertThat(visitor.open("/records/" + type + "/" + id).text()).contains(right, inHistory);

        annul(type, id);
        assertThat(get(shownOn).toString()).doesNotContain(right);
    }

    private void correct(String type, String id, UnaryOperator<PlainForm> change) {
        visitor.open("/records/" + type + "/" + id + "/correct");
        visitor.send(change.apply(visitor.form()).fill("correctionGrounds", GROUNDS), "complete");
        assertThat(visitor.text()).as("%s: %s", type, visitor.errors()).contains("El registro quedó corregido");
    }

    private void annul(String type, String id) {
        String page = "/records/" + type + "/" + id + "/annul";
        visitor.open(page).send(visitor.formTo(page).fill("grounds", GROUNDS));
        assertThat(visitor.text()).as(type).contains("El registro quedó anulado");
    }

    private Optional<String> openRound() {
        return get("/rounds?initiative=" + id(initiative))
                .path("items")
                .valueStream()
                .filter(it -> it.path("status").asString().equals("OPEN"))
                .map(it -> "/rounds/" + it.path("id").asString())
                .findFirst();
    }

    /** Returns the id of the new record. */
    private String enter(String path, Map<String, Object> data) {
        return api.call(201, director, "POST /api" + path, Map.of("data", data))
                .path("id")
                .asString();
    }

    private JsonNode get(String path) {
        return api.get(director, "/api" + path);
    }

    private static String id(String page) {
        return page.substring(page.lastIndexOf('/') + 1);
    }
}
