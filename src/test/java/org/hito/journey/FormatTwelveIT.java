package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** Tests upgrading from the data that Hito 0.4.0 wrote; see {@code released/e7529605/README.md}. */
@AtDepth(Depth.THOROUGH)
class FormatTwelveIT extends ReleasedIntegrations {

    static final String COMMIT = "e7529605";
    static final String WRITTEN = "2026-12-31T10:44:00Z";

    private static final String MOVED_IN = "Clúster Aguacate de Montebello";
    private static final String ANNULLED_PLEDGE = "32d97867-21dd-4a27-85ad-7c67db128158";

    @Autowired
    MockMvc pages;

    FormatTwelveIT() throws IOException {}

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
        return 40;
    }

    @Override
    int filesOfTheModelRelease() {
        return 9;
    }

    /** The task "Consultar gremios". */
    @Override
    Set<String> addedSteps() {
        return Set.of("ET");
    }

    @Test
    void aClusterThatWasMovedInKeepsItsProjectPlansAndIndicators() {
        String initiative = people.initiative(MOVED_IN);
        String path = "/api/initiatives/" + initiative;
        JsonNode project = get("director", "/api/projects/" + id(project("Escuela de poscosecha")));

        assertThat(texts(get("director", path), "/status", "/milestones/0/planned", "/milestones/0/broughtIn"))
                .isEqualTo(tuple("OPERATING", "2022-03-11", "true"));
        assertThat(get("director", path + "/arrival").path("confirmation").asString())
                .isEqualTo("CONFIRMED");
        assertThat(project.path("stage").asString()).isEqualTo("EXECUTION");
        assertThat(amounts(project.path("budget"), "total", "released", "spent"))
                .containsExactly(120_000_000L, 80_000_000L, 12_000_000L);
        assertThat(rows(people.years(initiative), "/year", "/status", "/actions/0/name"))
                .containsExactly(
                        tuple("2026", "APPROVED", "Feria de París"), tuple("2025", "CLOSED", "Abrir el laboratorio"));
        assertThat(rows(items(path + "/indicators"), "/name", "/baseline/value", "/last/value"))
                .containsExactly(
                        tuple("Empresas certificadas", "10", "22"), tuple("Exportaciones de aguacate", "2.5", "3.9"));
    }

    @Test
    void theLedgerHasTheCorrectedAmountsAndNoAnnulledEntry() {
        assertThat(items(movedIn() + "/movements?year=2026"))
                .extracting(
                        it -> it.path("concept").asString(),
                        it -> it.path("kind").asString(),
                        it -> it.path("amount").asLong())
                .containsExactly(
                        tuple("Alquiler del salón", "SPENT", 1_200_000L),
                        tuple("Estudio de mercado", "SPENT", 8_900_000L),
                        tuple("Segundo desembolso", "RECEIVED", 50_000_000L));
        assertThat(amounts(get("director", movedIn() + "/status").at("/money/0"), "pledged", "received", "spent"))
                .containsExactly(250_000_000L, 80_000_000L, 17_600_000L);
    }

    @Test
    void annulledEntriesKeepTheirAmountsReasonsAndReplacements() {
        assertThat(items(movedIn() + "/movements?annulled=true"))
                .extracting(entry -> {
                    JsonNode annulment = get("director", "/api/records/movement/" + id(entry))
                            .path("annulment");
                    Long replacement = annulment.hasNonNull("replacedBy")
                            ? get(
                                            "director",
                                            "/api/movements/"
                                                    + annulment
                                                            .path("replacedBy")
                                                            .asString())
                                    .path("amount")
                                    .asLong()
                            : null;
                    return tuple(
                            entry.path("amount").asLong(),
                            annulment.path("grounds").asString(),
                            replacement);
                })
                .containsExactly(
                        tuple(3_000_000L, "Es de otra iniciativa", null),
                        tuple(9_800_000L, "Cifras invertidas", 8_900_000L),
                        tuple(5_000_000L, "Faltaba un cero", 50_000_000L));
    }

    @Test
    void aPledgeKeepsItsCorrectionWriteOffAndNewDueDate() {
        JsonNode pledge = get("director", "/api/contributions/" + id(pledge(movedIn(), "Fundación Los Guayacanes")));

        assertThat(amounts(pledge, "amount", "writtenOff", "outstanding"))
                .containsExactly(65_000_000L, 15_000_000L, 50_000_000L);
        assertThat(texts(pledge, "/firstDue", "/due")).isEqualTo(tuple("2026-12-31", "2027-06-30"));
        assertThat(rows(pledge.path("changes"), "/kind", "/grounds"))
                .containsExactlyInAnyOrder(
                        tuple("CORRECTED", "La carta dice 65 millones"),
                        tuple("WRITTEN_OFF", "La fundación redujo su presupuesto"),
                        tuple("RESCHEDULED", "Pagará el próximo semestre"));
    }

    @Test
    void anAnnulledPledgeStaysOutOfTheFunding() {
        assertThat(get("director", movedIn() + "/funding").path("contributions"))
                .extracting(it -> it.path("purpose").asString())
                .containsExactlyInAnyOrder("Convenio 044", "Donación", "Contrapartida");
        assertThat(get("director", "/api/records/contribution/" + ANNULLED_PLEDGE)
                        .at("/annulment/grounds")
                        .asString())
                .isEqualTo("Se registró dos veces");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pdf", "xlsx", "json"})
    void anIssuedStatementKeepsItsFile(String format) throws Exception {
        byte[] file = client.bytes("director", issuedStatement() + "/" + format);

        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file)))
                .isEqualTo(issued("/statement/" + format + "Sha256"));
    }

    @Test
    void anIssuedStatementStillAgreesWithTheLedger() {
        JsonNode current = get(
                "director",
                "/api/actors/" + issued("/statement/organisation") + "/statement?from=2026-01-01&to=2026-11-30");

        assertThat(texts(get("director", issuedStatement()), "/number", "/firstDay", "/lastDay", "/annulled"))
                .isEqualTo(tuple("1", "2026-01-01", "2026-11-30", "false"));
        for (JsonNode statement : List.of(get("director", issuedStatement() + "/json"), current)) {
            assertThat(amounts(statement.at("/totals/0"), "openingBalance", "received", "spent", "balance"))
                    .containsExactly(22_500_000L, 50_000_000L, 10_100_000L, 62_400_000L);
        }
        assertThat(current.required("differences")).isEmpty();
    }

    @Test
    void aClosedYearStillRejectsTheEntryOfAProfessional() {
        String expenses = "/api/contributions/" + id(pledge(movedIn(), "Gobernación de Monteverde")) + "/spendings";
        Map<String, Object> expense = Map.of("day", "2025-06-02", "amount", 400_000, "concept", "Factura tardía");

        JsonNode problem = client.post("professional", expenses, Map.of("data", expense))
                .must(409)
                .body();

        assertThat(problem.path("detail").asString()).contains("2025 está cerrado");
        assertThat(get("director", "/api/records/closed-year/" + issued("/closedYear/id"))
                        .hasNonNull("annulment"))
                .isFalse();
    }

    @Test
    void aRequestThatWasSentBackIsCorrectedAndApproved() {
        String initiative = people.initiative(MOVED_IN);
        String request = request("Visitar compradores en Róterdam");
        assertThat(texts(get("professional", request), "/status", "/steps/0/values/1/text", "/steps/1/values/1/text"))
                .isEqualTo(tuple("OPEN", "9.000.000 COP", "Falta la cotización del hotel"));

        player.complete(
                "professional",
                initiative,
                task("professional", initiative, "correct-trip"),
                Map.of("cost", ProjectJourney.of(9_600_000)));
        player.complete(
                "director",
                initiative,
                task("director", initiative, "review-trip"),
                Map.of("verdict", ProjectJourney.of("APPROVE")));

        JsonNode ended = get("professional", request);
        assertThat(texts(ended, "/status", "/outcomeLabel")).isEqualTo(tuple("ENDED", "Aprobado"));
        assertThat(ended.path("steps").toString()).contains("9.600.000 COP");
    }

    @Test
    void theCouncilDecidesARequestThatWasBeforeIt() {
        String request = request("Llevar ocho productores a Berlín");
        assertThat(get("director", request).at("/votes/0/status").asString()).isEqualTo("OPEN");

        people.work(
                people.initiative(MOVED_IN),
                it -> it.path("definition").asString().startsWith("vote-on"),
                () -> get("director", request).path("status").asString().equals("ENDED"));

        assertThat(texts(get("director", request), "/outcomeLabel", "/votes/0/decision"))
                .isEqualTo(tuple("Aprobado", "APPROVED"));
    }

    @Test
    void anActionThatWasAddedToAnApprovedPlanTakesProgress() {
        String energy = people.initiative("Energía");
        JsonNode year = people.years(energy).get(0);
        JsonNode action = only(year.path("actions"), "/name", "Rueda de cierre con compradores");
        assertThat(texts(year, "/year", "/status", "/approvedOn")).isEqualTo(tuple("2026", "APPROVED", "2026-01-23"));
        assertThat(texts(action, "/axis", "/owner", "/end", "/status"))
                .isEqualTo(tuple("BUSINESS_DEVELOPMENT", "Juliana Tobón Prieto", "2026-12-31", "PLANNED"));

        client.post(
                        "director",
                        "/api/initiatives/" + energy + "/years/2026/actions/" + id(action),
                        Map.of("progress", 100))
                .must(200);

        assertThat(only(people.years(energy).get(0).path("actions"), "/id", id(action))
                        .path("status")
                        .asString())
                .isEqualTo("DONE");
    }

    @Test
    void aRecalledMilestoneIsSubmittedAgain() {
        String initiative = people.initiative("Turismo de Naturaleza");
        String rounds = "/api/rounds?initiative=" + initiative;
        assertThat(rows(items(rounds), "/status")).containsExactly(tuple("WITHDRAWN"));

        people.work(initiative, any -> true, () -> items(rounds).size() == 2);

        assertThat(rows(items(rounds), "/status")).containsExactly(tuple("OPEN"), tuple("WITHDRAWN"));
    }

    @Test
    void aVisitKeepsItsFollowUpAndTheReportItsComment() {
        String path = "/api/initiatives/" + people.initiative("Energía");

        assertThat(rows(items(path + "/interactions"), "/kind", "/subject")).contains(tuple("VISIT", "Planta nueva"));
        assertThat(rows(items(path + "/todos"), "/title", "/due"))
                .contains(tuple("Enviar la lista de laboratorios", "2027-01-15"));
        assertThat(rows(items(path + "/report-comments"), "/day", "/text"))
                .contains(tuple("2026-12-31", "El año cierra con más pedidos"));
    }

    @Test
    void aTokenStaysLimitedToItsArea() {
        client.get("finance", movedIn() + "/funding").must(200);
        client.get("finance", movedIn() + "/indicators").must(403);
    }

    @Test
    void aProjectThatCouldNotBeFormulatedReachesItsGate() {
        String initiative = people.initiative("Clúster Panela de Villanueva");
        JsonNode project = project("Laboratorio de diseño");

        assertThat(texts(project, "/initiative", "/stage", "/status"))
                .isEqualTo(tuple(initiative, "FORMULATION", "ACTIVE"));
        assertThat(only(get("admin", "/api/incidents"), "/initiative", initiative)
                        .path("step")
                        .asString())
                .isEqualTo("Formular el proyecto");
        assertPageShows("admin", "/incidents", "Clúster Panela de Villanueva");
        assertPageShows("director", "/initiatives/" + initiative, "Clúster Panela de Villanueva");
        assertPageShows("director", "/projects/" + id(project), "Laboratorio de diseño");
        assertPageShows(
                "director", "/tasks/" + id(task("director", initiative, "formulate-project")), "Formular el proyecto");

        player.complete("director", initiative, task("director", initiative, "formulate-project"), Map.of());

        assertThat(rows(player.tasks("director", initiative), "/definition")).contains(tuple("decide-gate"));
        assertThat(get("admin", "/api/incidents").toString()).doesNotContain(initiative);
    }

    @Test
    void aPledgeThatLostItsProjectIsAnnulledWithItsInitiative() {
        String initiative = people.initiative("Clúster Cacao de Villanueva");
        JsonNode pledge = pledge("/api/initiatives/" + initiative, "Chocolates Tucán S.A.S.");
        String workbook = issued("/annulledWorkbook/id");

        assertThat(get("director", "/api/records/import/" + workbook)
                        .at("/annulment/grounds")
                        .asString())
                .isEqualTo("Era el libro de otra cámara");
        assertThat(amounts(pledge, "amount", "outstanding")).containsExactly(40_000_000L, 40_000_000L);
        assertThat(items("/api/projects?initiative=" + initiative)).isEmpty();
        assertThat(pledge.hasNonNull("project")).isTrue();
        assertPageShows("director", "/initiatives/" + initiative, "Clúster Cacao de Villanueva");
        assertPageShows("director", "/initiatives/" + initiative + "/funding?year=2025", "Chocolates Tucán");
        assertPageShows("director", "/contributions/" + id(pledge), "40.000.000");
        assertPageShows(
                "director",
                "/actors/" + pledge.at("/organisation/id").asString() + "/statement",
                "Clúster Cacao de Villanueva");
        assertPageShows("director", "/confirmed-imports/" + workbook, "Era el libro de otra cámara");

        submit("director", "/contributions/" + id(pledge), "/records/contribution/" + id(pledge) + "/annul");
        submit(
                "director",
                "/records/initiative/" + initiative + "/annul",
                "/records/initiative/" + initiative + "/annul");

        assertThat(get("director", "/api/initiatives/" + initiative)
                        .path("annulled")
                        .asBoolean())
                .isTrue();
        assertThat(get(
                                "director",
                                "/api/actors/" + pledge.at("/organisation/id").asString() + "/statement")
                        .toString())
                .doesNotContain(initiative);
    }

    @Test
    void aStepThatAMigrationOpenedTwiceLosesItsDuplicate() {
        String initiative = people.initiative("Cerámica del Carmen");
        List<JsonNode> tasks = player.tasks("director", initiative);

        assertThat(rows(tasks, "/definition"))
                .containsExactly(tuple("benchmark-experiences"), tuple("benchmark-experiences"));
        assertPageShows("director", "/initiatives/" + initiative, "Comparar experiencias");
        assertPageShows("director", "/initiatives/" + initiative + "/diagram", "Cerámica del Carmen");
        tasks.forEach(task -> assertPageShows("director", "/tasks/" + id(task), "Comparar experiencias"));

        submit(
                "admin",
                "/incidents",
                "/incidents/" + id(only(get("admin", "/api/incidents"), "/initiative", initiative)) + "/remove");

        assertThat(player.tasks("director", initiative)).hasSize(1);
        assertThat(get("admin", "/api/incidents").toString()).doesNotContain(initiative);
    }

    /** Sends reasons to an address that the page offers. */
    private void submit(String person, String page, String action) {
        assertPageShows(person, page, action);
        Answer.of(
                pages,
                302,
                MockMvcRequestBuilders.post(action)
                        .param("grounds", "Lo dejó la versión anterior")
                        .with(as.visitor(person)));
    }

    private void assertPageShows(String person, String path, String text) {
        HttpResponse<String> page = read(path, as.session(person));
        assertThat(page.statusCode()).as(path).isEqualTo(200);
        assertThat(page.body()).as(path).contains(text);
    }

    private String movedIn() {
        return "/api/initiatives/" + issued("/closedYear/initiative");
    }

    private String issuedStatement() {
        return "/api/actors/" + issued("/statement/organisation") + "/statements/" + issued("/statement/id");
    }

    private String request(String subject) {
        return "/api/requests/" + id(only(items(movedIn() + "/requests"), "/subject", subject));
    }

    private JsonNode pledge(String initiativePath, String contributor) {
        return only(
                get("director", initiativePath + "/funding").path("contributions"), "/organisation/name", contributor);
    }

    private JsonNode items(String path) {
        return get("director", path).required("items");
    }
}
