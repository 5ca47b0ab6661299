package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.groups.Tuple;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/** Tests upgrading from the data that Hito 0.6.0 wrote; see {@code released/b1ef84df/README.md}. */
@AtDepth(Depth.CI)
class FormatFourteenIT extends ReleasedScenario {

    static final String COMMIT = "b1ef84df";
    static final String WRITTEN = "2027-01-05T15:56:14Z";

    FormatFourteenIT() throws IOException {}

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
        return 43;
    }

    @Override
    int filesOfTheModelRelease() {
        return 10;
    }

    /** The rework renamed one of them and removed the other. The to-do changes nothing. */
    @Test
    void theDirectorGetsAToDoThatNamesTheParticipantsWhichHerListLeftOut() {
        String initiative = named("reworkedActors");

        assertThat(get("director", "/api/initiatives/" + initiative + "/todos").path("items"))
                .singleElement()
                .satisfies(it -> assertThat(it.path("details").asString())
                        .contains(": Envasadora de Valleflor; Universidad de Valleflor."));
        assertThat(get("director", "/api/initiatives/" + initiative + "/actors").toString())
                .contains("Envasadora de Valleflor", "Universidad de Valleflor", "Mieles del Altiplano");
    }

    @Test
    void storedMattersGetTheirTypeAndSubject(@Autowired JdbcClient jdbc) {
        List<String> matters = jdbc.sql(
                        "SELECT DISTINCT concat_ws(' ', type, subject <> id, left(title, 22)) FROM council_item WHERE type <> 'MILESTONE'")
                .query(String.class)
                .list();

        assertThat(matters)
                .contains(
                        "REQUEST t SOL-2027-002 · Comprar",
                        "PROJECT t G2, proyecto: Centro d",
                        "STRATEGY_REVISION t Revisión de la estrate",
                        "ANNUAL_PLAN t Plan del año: Sombrero",
                        "ANNUAL_REPORT t Informe del año: Energ",
                        "MODEL_RELEASE t Versión 2 de los proce",
                        "IMPORT t Confirmar la iniciativ",
                        "BASELINE_CHANGE f Otra línea base para A",
                        "CHOICE f Sede de la feria",
                        "MOTION f En votación");
    }

    @Test
    void aPledgeThatPhaseThreeDidNotListStays() {
        assertThat(texts(contribution("unlistedPledge"), "/amount", "/status"))
                .isEqualTo(tuple("120000000", "PROMISED"));
    }

    /** The plan has since moved the first action to another axis, and has lost the second. */
    @Test
    void aCarriedListThatWasDraftedAheadKeepsItsRowsUntilItsStepOpens() {
        String initiative = named("draftedAhead");
        assertThat(rows(answers(initiative, "plan-actions").path("actions"), "/action", "/axis"))
                .containsExactly(
                        tuple("Feria de Seattle", "BUSINESS_DEVELOPMENT"),
                        tuple("Mesa de catadores", "NETWORKS_COOPERATION"));

        people.work(
                initiative,
                any -> true,
                () -> get("director", "/api/initiatives/" + initiative)
                        .path("phase")
                        .asString()
                        .equals("IMPLEMENTATION"));

        JsonNode priorities = draft(initiative, "prioritise-activities").path("priorities");
        assertThat(rows(priorities, "/activity", "/axis"))
                .containsExactly(
                        tuple("Feria de Seattle", "INTERNATIONALISATION"),
                        tuple("Comprar tostadora", "INNOVATION"),
                        tuple("Mesa de catadores", "NETWORKS_COOPERATION"));
        assertThat(priorities.at("/2/priority").asString()).isEqualTo("HIGH");
        assertThat(marks("/initiatives/" + initiative + "/steps/prioritise-activities/draft"))
                .containsExactlyInAnyOrder("CONTESTED Feria de Seattle", "ORPHANED Comprar tostadora");
    }

    @Test
    void aDraftOfResourcesKeepsItsTypedCellAndThePledgeStaysWithdrawn() {
        JsonNode cash = draft(named("draftedResources"), "secure-resources").path("cash");

        assertThat(rows(cash, "/contributor", "/amount"))
                .containsExactly(tuple("Alcaldía de Riomar", "80000000"), tuple("Corporación de Riomar", "50000000"));
        assertThat(cash.at("/0/status").asString()).isEqualTo("SIGNED");
        assertThat(contribution("withdrawnPledge").path("status").asString()).isEqualTo("WITHDRAWN");
        assertThat(marks("/initiatives/" + named("draftedResources") + "/steps/secure-resources/draft"))
                .containsExactly("ORPHANED Corporación de Riomar");
    }

    @Test
    void aReworkedListOfActorsKeepsItsAnswersAndIsSubmitted() {
        String initiative = named("reworkedActors");
        assertThat(answers(initiative, "identify-actors").path("actors"))
                .extracting(it -> it.path("name").asString())
                .containsExactly(
                        "Cultivos de Valleflor",
                        "Mieles del Altiplano",
                        "Alcaldía de Valleflor",
                        "Corporación de Valleflor");

        people.work(
                initiative,
                any -> true,
                () -> !player.tasks("chair", initiative).isEmpty());

        assertThat(round(player.newestRound(initiative)).at("/item/submission").asInt())
                .isEqualTo(2);
    }

    @Test
    void openAdvisorySeatsStayOpenOnThePageOfTheirCorrection() {
        String initiative = named("openSeats");

        String page = client.page(
                as.session("director"), "/initiatives/" + initiative + "/dossier/design-organisation/correction");

        assertThat(page).contains("Nubia Cardona", "advisorySeats[8].holder").doesNotContain("Persona por designar");
        people.work(
                initiative,
                any -> true,
                () -> !player.tasks("chair", initiative).isEmpty());
    }

    @Test
    void anOpenRevisionKeepsItsDraftAndIsApproved() {
        String initiative = named("openRevisionInitiative");
        String revision = "/api/initiatives/" + initiative + "/strategy-revisions/" + named("openRevision");
        assertThat(draft(initiative, "define-vision").path("vision").asString())
                .isEqualTo("En 2035 el clúster exporta redes inteligentes a todo el Caribe.");

        JsonNode submitted = post("director", revision + "/submit", Map.of("grounds", "Cambiaron los compradores"));
        voteUntilDecided(submitted.path("round").asString(), Map.of("vote", "APPROVE"));

        assertThat(get("director", revision).path("status").asString()).isEqualTo("APPROVED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"G0", "G1", "G2", "G3", "G4"})
    void aProjectPassesTheGateAtWhichItWaited(String gate) {
        String project = named("projectAt" + gate);
        JsonNode task = projectTask(project);
        assertThat(task.path("definition").asString()).isEqualTo("decide-gate");

        player.complete("director", named("gatesInitiative"), task, Map.of());

        assertThat(gateDecisions(project)).last().isEqualTo(tuple(gate, "GO"));
    }

    @Test
    void aProjectThatTheCouncilReturnedIsApprovedAtItsNextVote() {
        String project = named("returnedProject");
        assertThat(round(named("returnedProjectVote")).path("outcome").asString())
                .isEqualTo("RETURNED");
        assertThat(gateDecisions(project)).last().isEqualTo(tuple("G2", "RECYCLE"));

        people.work(
                named("gatesInitiative"),
                it -> it.at("/project/id").asString("").equals(project)
                        || it.path("definition").asString().startsWith("vote-on"),
                () -> gateDecisions(project).contains(tuple("G2", "GO")));

        assertThat(texts(round(player.newestRound(named("gatesInitiative"))), "/item/kind", "/outcome"))
                .isEqualTo(tuple("PROJECT", "APPROVED"));
    }

    @Test
    void anExpenseInDollarsIsKeptAndCanBeCorrected() {
        assertThat(texts(contribution("dollarPledge"), "/project", "/currency", "/spent", "/balance"))
                .isEqualTo(tuple(named("dollarProject"), "USD", "5000", "15000"));

        post(
                "director",
                "/api/records/movement/" + named("dollarExpense") + "/correct",
                Map.of("data", Map.of("amount", 4_500), "grounds", "La factura tenía un descuento"));

        assertThat(amounts(contribution("dollarPledge"), "spent", "balance")).containsExactly(4_500L, 15_500L);
    }

    @Test
    void aTrialKeepsItsMoney() {
        assertThat(get("auditor", "/api/initiatives/" + named("trial"))
                        .path("trial")
                        .asBoolean())
                .isTrue();
        assertThat(amounts(contribution("trialPledge"), "received", "spent")).containsExactly(999_000_000L, 9_000_000L);
    }

    @Test
    void aClosedInitiativeSaysWhereItsCashWent() {
        String path = "/api/initiatives/" + named("closedWithCash");
        JsonNode end = get("director", path + "/years/2027").path("end");

        assertThat(get("director", path).path("status").asString()).isEqualTo("CLOSED");
        assertThat(rows(end.path("matters"), "/matter", "/fate"))
                .contains(
                        tuple("Saldo sin ejecutar: 25.000.000 COP de Fundación Siembra", "RETURNED_TO_GIVER"),
                        tuple("Saldo sin ejecutar: 7.000.000 COP de Fundación Siembra", "HANDED_OVER"));
        assertThat(amounts(contribution("returnedCash"), "received", "spent"))
                .containsExactly(40_000_000L, 15_000_000L);
        assertThat(amounts(contribution("handedOverCash"), "received", "spent")).containsExactly(7_000_000L, 0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "pdf", "xlsx"})
    void anIssuedStatementKeepsItsFiles(String format) throws Exception {
        String path = "/api/actors/" + issued("/statement/organisation") + "/statements/" + issued("/statement/id");

        assertThat(sha256(client.bytes("director", path + "/" + format)))
                .isEqualTo(issued("/statement/" + format + "Sha256"));
    }

    @Test
    void aShowOfHandsIsCountedAndItsSessionCloses() {
        String session = "/api/sessions/" + named("sessionUnderWay");

        post("chair", session + "/items/1/count", Map.of());

        JsonNode round = round(named("showOfHands"));
        assertThat(round.path("outcome").asString()).isEqualTo("APPROVED");
        assertThat(round.path("roll"))
                .extracting(it -> it.at("/ballot/vote").asString())
                .containsExactly("APPROVE", "APPROVE", "RETURN", "APPROVE", "APPROVE", "ABSTAIN", "APPROVE");
        assertThat(round.at("/roll/2/ballot/grounds").asString()).isEqualTo("Falta la cadena de frío");
        assertThat(post("secretary", session + "/close", Map.of())
                        .path("status")
                        .asString())
                .isEqualTo("CLOSED");
    }

    @Test
    void signedMinutesKeepTheirRecusal() throws Exception {
        JsonNode minutes = assertSignedAsIssued("/minutesWithRecusal");
        JsonNode round = round(named("voteWithRecusal"));

        assertThat(minutes.path("session").asString()).isEqualTo(named("signedSession"));
        assertThat(texts(only(round.path("roll"), "/recused", "true"), "/person", "/voted"))
                .isEqualTo(tuple("council4", "false"));
        assertThat(rows(round.path("objections"), "/name", "/grounds"))
                .containsExactly(tuple("Liliana Marín Echeverri", "Levanté la mano por devolverlo"));
        assertThat(round(named("voteBeforeRecusal")).path("outcome").asString()).isEqualTo("RETURNED");
    }

    @Test
    void anApprovalBySilenceKeepsItsBallots() {
        JsonNode round = round(named("voteBySilence"));

        assertThat(texts(round, "/outcome", "/endedBy")).isEqualTo(tuple("APPROVED", "CONSENT"));
        assertThat(rows(round.path("roll"), "/ballot/way")).hasSize(7).containsOnly(tuple("SILENCE"));
        assertThat(round.at("/roll/3/ballot/by").asString()).isEqualTo("Elena Cadavid Toro");
    }

    @Test
    void anOpenConditionIsMetAndVerified() {
        String condition = "/api/conditions/" + named("openCondition");
        assertThat(texts(get("director", condition), "/text", "/status"))
                .isEqualTo(tuple("Vincular a la autoridad pesquera", "OPEN"));

        complete("director", named("openConditionInitiative"), "meet-condition", Map.of());
        complete("chair", named("openConditionInitiative"), "verify-condition", Map.of());

        assertThat(get("director", condition).path("status").asString()).isEqualTo("MET");
    }

    @Test
    void aDecidedElectionKeepsItsWinner() {
        assertThat(round(named("decidedElection")).path("chosen"))
                .extracting(JsonNode::asString)
                .containsExactly("Panamá");
    }

    /** The elected chair starts in two months, so other tests keep theirs. */
    @Test
    void anOpenElectionKeepsItsBallotAndIsDecided() {
        String election = named("openElection");
        assertThat(only(round(election).path("roll"), "/voted", "true")
                        .path("person")
                        .asString())
                .isEqualTo("council5");

        voteUntilDecided(election, Map.of("option", "2"));

        assertThat(round(election).path("chosen")).singleElement().asString().contains("Rodrigo Mejía Londoño");
    }

    @Test
    void aCouncilThatAProgramCreatedStillDoesNotWaitForEverybody() {
        JsonNode council = get("admin", "/api/bodies/" + named("councilFromApi"));

        assertThat(texts(council, "/settings/waitForAllPresent")).isEqualTo(tuple("false"));
    }

    @Test
    void anOpenImportPreviewIsConfirmed() {
        post("director", "/api/actor-imports/" + named("importPreview") + "/confirm", Map.of());

        assertThat(rows(get("director", "/api/actors?q=Retoño").path("items"), "/name"))
                .containsExactly(tuple("Viveros El Retoño"));
    }

    private JsonNode post(String person, String path, Object body) {
        return client.post(person, path, body).must(200).body();
    }

    private JsonNode draft(String initiative, String step) {
        return get("professional", "/api/initiatives/" + initiative + "/steps/" + step + "/form")
                .path("data");
    }

    /** The kind and the row of each question that a form's page asks about its sources. */
    private List<String> marks(String path) {
        return Pattern.compile("data-source-question=\"(\\w+)\"[^«]*«([^»]*)»")
                .matcher(read(path, as.session("director")).body())
                .results()
                .map(it -> it.group(1) + " " + it.group(2))
                .toList();
    }

    private JsonNode round(String id) {
        return get("chair", "/api/rounds/" + id);
    }

    private void voteUntilDecided(String round, Map<String, String> ballot) {
        for (String member : DemoUserDriver.COUNCIL) {
            if (!round(round).hasNonNull("outcome")) {
                client.put(member, "/api/rounds/" + round + "/ballot", Map.of("data", ballot))
                        .must(200);
            }
        }
    }

    private JsonNode projectTask(String project) {
        return only(player.tasks("director", named("gatesInitiative")), "/project/id", project);
    }

    private List<Tuple> gateDecisions(String project) {
        return rows(get("director", "/api/projects/" + project).path("decisions"), "/gate", "/decision");
    }
}
