package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The base class of upgrade tests for Hito 0.5.0 and later. The package {@code recording} wrote their data, and named its
 * records in {@code issued.json}.
 */
abstract class ReleasedScenario extends ReleasedIntegrations {

    ReleasedScenario() throws IOException {}

    @Test
    void aTaskDraftKeepsItsRowsAndItsFileAndIsCompleted() throws Exception {
        String initiative = named("taskDraftInitiative");
        JsonNode draft =
                get("director", "/api/tasks/" + named("taskDraft") + "/form").path("data");

        assertThat(draft.path("hypothesis").asString()).isEqualTo("La panela pulverizada puede venderse en Europa.");
        assertThat(rows(draft.path("products"), "/product"))
                .containsExactly(tuple("Panela pulverizada"), tuple("Miel de caña"));
        assertThat(rows(draft.path("analyses"), "/title", "/document/0"))
                .containsExactly(tuple("Estudio de la panela", named("taskDraftFile")));
        assertThat(client.bytes("director", "/api/documents/" + named("taskDraftFile")))
                .asString(StandardCharsets.ISO_8859_1)
                .startsWith("%PDF");

        complete("director", initiative, "formulate-hypothesis", Map.of());

        assertThat(dossier(initiative)).contains("Tiendas orgánicas", "Miel de caña", "estudio de la panela.pdf");
    }

    @Test
    void theDraftOfAStartFormIsKeptForItsAuthor() {
        JsonNode draft = get("marcela", "/api/forms/register-initiative/draft").path("data");

        assertThat(draft.path("name").asString()).isEqualTo("Quesos del Altiplano");
        assertThat(rows(draft.path("municipalities"), "/municipality"))
                .containsExactly(tuple("Entrerríos"), tuple("Belmira"));
    }

    @Test
    void anOpenJustificationKeepsItsGapsAndLeadsToTheSubmission() {
        String initiative = named("openJustification");
        JsonNode task = onlyTask("director", initiative, "justify-gaps");
        assertThat(get("chair", "/api/initiatives/" + initiative + "/history?limit=200")
                        .toString())
                .contains("initiative.check-completed")
                .doesNotContain("check-met", "check-not-met");

        assertThat(get("director", "/api/tasks/" + id(task) + "/form")
                        .at("/data/gaps")
                        .findValuesAsString("gap"))
                .satisfiesExactly(
                        it -> assertThat(it)
                                .startsWith("No hay instituciones académicas")
                                .contains("0 instituciones académicas"),
                        it -> assertThat(it)
                                .startsWith("No hay instituciones de apoyo")
                                .contains("0 instituciones de apoyo"));

        player.tryToComplete("director", initiative, task, Map.of()).must(409);
        justifyTheMissingFirm(initiative, 3);
        onlyTask("director", initiative, "submit-milestone");
    }

    @Test
    void aSubmissionWhoseCheckCountedAnIncompleteFirmIsJustifiedAndOpensItsVote() {
        String initiative = named("openSubmission");

        player.tryToComplete("director", initiative, onlyTask("director", initiative, "submit-milestone"), Map.of())
                .must(409);
        justifyTheMissingFirm(initiative, 1);
        complete("director", initiative, "submit-milestone", Map.of());

        assertThat(rows(get("director", "/api/rounds?initiative=" + initiative).path("items"), "/status"))
                .containsExactly(tuple("OPEN"));
        assertThat(dossier(initiative)).contains("0 empresas");
    }

    /** The only recorded firm has no municipality, so it does not take part. The release counted it. */
    private void justifyTheMissingFirm(String initiative, int gaps) {
        JsonNode task = onlyTask("director", initiative, "justify-gaps");
        assertThat(get("director", "/api/tasks/" + id(task) + "/form")
                        .at("/data/gaps")
                        .findValuesAsString("gap"))
                .hasSize(gaps)
                .first()
                .asString()
                .startsWith("No hay empresas");
        player.complete("director", initiative, task, Map.of());
    }

    @Test
    void anOpenVoteKeepsItsBallotsAndIsDecided() {
        String round = "/api/rounds/" + named("openVote");
        assertThat(get("chair", round).path("roll"))
                .filteredOn(it -> it.path("voted").asBoolean())
                .hasSize(2);

        people.work(
                named("openVoteInitiative"),
                any -> true,
                () -> get("chair", round).hasNonNull("outcome"));

        assertThat(get("chair", round).path("outcome").asString()).isEqualTo("APPROVED");
    }

    @Test
    void anOpenVotingTaskOnTheReleasedFormNamesSteps() {
        JsonNode task = onlyTask("council4", named("phoneVoteInitiative"), "vote-on-milestone");

        client.post(
                        "council4",
                        "/api/tasks/" + id(task) + "/complete",
                        Map.of(
                                "data",
                                Map.of(
                                        "vote",
                                        "RETURN",
                                        "grounds",
                                        "Falta una universidad",
                                        "steps",
                                        List.of("identify-actors"))))
                .must(200);

        assertThat(get("council4", "/api/rounds/" + named("phoneVote")).path("roll"))
                .filteredOn(it -> it.path("mine").asBoolean())
                .extracting(it -> it.at("/ballot/steps/0").asString())
                .containsExactly("identify-actors");
    }

    @Test
    void aPhoneVoteKeepsItsObjection() {
        assertThat(rows(get("secretary", "/api/rounds/" + named("phoneVote") + "/phoned-votes"), "/name", "/objected"))
                .containsExactlyInAnyOrder(
                        tuple("Rodrigo Mejía Londoño", "true"), tuple("Adriana Vélez Castaño", "false"));
    }

    @Test
    void openReworkTasksLeadToTheNextSubmission() {
        String initiative = named("openRework");
        List<JsonNode> tasks = player.tasks("director", initiative);
        assertThat(rows(tasks, "/form"))
                .containsExactlyInAnyOrder(tuple("formulate-hypothesis"), tuple("identify-actors"));

        tasks.forEach(task -> player.complete("director", initiative, task, Map.of()));

        justifyTheMissingFirm(initiative, 1);
        onlyTask("director", initiative, "submit-milestone");
    }

    @Test
    void aMapKeepsItsMisspeltConnection() {
        assertThat(rows(answers(named("misspeltMap"), "map-cluster").path("links"), "/from", "/to"))
                .contains(tuple("Café pergamino", "Cafe tostado"));
    }

    @Test
    void storedPlaceholdersAreReadAsOpenSeats() {
        JsonNode seats =
                answers(named("placeholderSeats"), "design-organisation").path("advisorySeats");

        assertThat(rows(seats, "/firm", "/holder"))
                .hasSize(9)
                .startsWith(tuple("Comercializadora El Guadual", ""))
                .containsOnly(tuple("Comercializadora El Guadual", ""), tuple("", ""));
        assertThat(get("director", "/api/initiatives/" + named("placeholderSeats") + "/dossier?phase=STRUCTURING")
                        .findValue("advisorySeats")
                        .toString())
                .contains("Comercializadora El Guadual")
                .doesNotContain("por designar", "por invitar", "PRESIDENT");
    }

    @Test
    void anInitiativeInPhaseFourContinues() {
        String initiative = named("phaseFour");

        complete("director", initiative, "schedule-activities", Map.of());

        onlyTask("director", initiative, "plan-communication");
    }

    @Test
    void aRequestThatWasSentBackIsCorrectedAndApproved() {
        String initiative = named("movedIn");

        complete("professional", initiative, "correct-review", Map.of("amount", ProjectJourney.of(9_600_000)));
        complete("director", initiative, "review", Map.of());

        assertThat(texts(request("requestSentBack"), "/status", "/outcome")).isEqualTo(tuple("ENDED", "Aprobada"));
    }

    @Test
    void endedRequestsKeepTheirOutcomes() {
        JsonNode lowered = request("requestLowered");

        assertThat(texts(lowered, "/status", "/outcome")).isEqualTo(tuple("ENDED", "Aprobada"));
        assertThat(lowered.path("steps").toString()).contains("4.900.000 COP");
        assertThat(texts(request("requestWithConditions"), "/status", "/votes/0/decision"))
                .isEqualTo(tuple("ENDED", "APPROVED_WITH_CONDITIONS"));
    }

    @Test
    void theCouncilDecidesARequestThatWasBeforeIt() {
        people.work(
                named("movedIn"),
                it -> it.path("definition").asString().startsWith("vote-on"),
                () -> request("requestBeforeCouncil").hasNonNull("outcome"));

        assertThat(texts(request("requestBeforeCouncil"), "/outcome", "/votes/0/decision"))
                .isEqualTo(tuple("Aprobada", "APPROVED"));
    }

    @Test
    void aTransferStillPaysPartOfTheNewAgreement() {
        assertThat(amounts(contribution("newAgreement"), "amount", "received", "outstanding"))
                .containsExactly(20_000_000L, 4_000_000L, 16_000_000L);
    }

    /** The file names no funder, so its rows are recognised only through the remembered contribution. */
    @Test
    void anAccountingFileIsRecognisedByItsRememberedLayout() {
        String file = """
                Fecha,Tipo,Comprobante,Valor,Concepto,Pagado a
                2026-06-12,Gasto,CE-31,1200000,Alquiler del salón,Hotel La Ceiba
                2026-06-19,Gasto,CE-32,800000,Refrigerios,Panadería El Trigal
                """;
        String imports = "/api/initiatives/" + named("movedIn") + "/movements/imports?remember=true";

        JsonNode preview = client.uploadFile("director", imports, "junio.csv", file.getBytes(StandardCharsets.UTF_8))
                .must(201)
                .body();

        assertThat(rows(preview.path("rows"), "/outcome")).containsExactly(tuple("RECORDED"), tuple("RECORDED"));
    }

    @Test
    void theCashOfAnEndedProjectIsRefunded() {
        assertThat(texts(contribution("endedProjectPledge"), "/project", "/ended", "/balance"))
                .isEqualTo(tuple(named("endedProject"), "true", "28000000"));

        client.post(
                        "director",
                        "/api/contributions/" + named("endedProjectPledge") + "/refunds",
                        Map.of("amount", 28_000_000, "day", today(), "grounds", "El proyecto terminó"))
                .must(200);

        assertThat(amounts(contribution("endedProjectPledge"), "refunded", "balance"))
                .containsExactly(28_000_000L, 0L);
    }

    /** The id of a record that the fixture's README lists. */
    String named(String name) {
        return issued("/ids/" + name);
    }

    String today() {
        return LocalDate.now(FrozenClock.inCommunityZone(environment)).toString();
    }

    void complete(String person, String initiative, String definition, Map<String, JsonNode> answers) {
        player.complete(person, initiative, task(person, initiative, definition), answers);
    }

    String dossier(String initiative) {
        return get("director", "/api/initiatives/" + initiative + "/dossier").toString();
    }

    JsonNode answers(String initiative, String form) {
        return get("director", "/api/initiatives/" + initiative + "/dossier/" + form + "/correction")
                .path("data");
    }

    JsonNode request(String name) {
        return get("director", "/api/requests/" + named(name));
    }

    JsonNode contribution(String name) {
        return get("director", "/api/contributions/" + named(name));
    }
}
