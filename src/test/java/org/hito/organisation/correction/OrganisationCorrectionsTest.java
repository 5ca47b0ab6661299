package org.hito.organisation.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.finance.MoneyFixture;
import org.hito.platform.colombia.TaxId;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

@HitoTest
class OrganisationCorrectionsTest {

    private static final AtomicInteger NEXT_TAX_ID = new AtomicInteger(618_200_000);
    private static final Map<String, String> GROUNDS = Map.of("grounds", "Era una prueba");

    @Autowired
    CreationFixture fixture;

    @Autowired
    RecordCheck records;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    Clock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private Stage stage;
    private UUID director;
    private String name;
    private String taxId;
    private String firm;

    @BeforeEach
    void registerFirm() {
        api = new Api(mvc, as);
        api.setting(
                fixture.person("admin", "ADMINISTRATOR"),
                "REGION",
                "Medellín\nEnvigado\nItagüí\nRionegro\nBello\nSabaneta");
        stage = fixture.registered();
        director = stage.director();
        name = "Ensayo " + UUID.randomUUID();
        taxId = new TaxId(String.valueOf(NEXT_TAX_ID.incrementAndGet())).toString();
        firm = register(name, taxId);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void annulledFirmDisappearsFromListsButStaysInHistoryAndAsOfViews(boolean enrolled) {
        String initiative = "/initiatives/" + stage.initiative();
        String duplicate = register("Copia " + UUID.randomUUID(), null);
        api.call(
                200,
                director,
                "POST /api/actors/" + firm + "/merge",
                Map.of("other", duplicate, "grounds", "Repetida"));
        api.call(
                200,
                director,
                "POST /api/actors/" + firm + "/activity-codes",
                Map.of("data", Map.of("revision", "FOURTH", "mainCode", "3511")));
        enrol();
        if (enrolled) {
            api.call(
                    200,
                    director,
                    "POST /api/tasks/" + decision().orElseThrow() + "/complete",
                    Map.of("data", Map.of("decision", "ENROL")));
            Map<String, Object> contact = Map.of(
                    "name", "Ana Ensayo",
                    "position", "Gerente",
                    "mail", "ana@ejemplo.org",
                    "purpose", "SERVICES",
                    "obtained", "IN_WRITING",
                    "consentedOn", "2026-01-15",
                    "consented", true);
            api.call(201, director, "POST /api/actors/" + firm + "/contacts", Map.of("data", contact));
        }
        String before = "?at=" + clock.instant();

        annul(403, fixture.person("auditor", "AUDITOR"));
        annul(200, director);
        annul(409, director);

        api.call(404, director, "GET /api/actors/" + firm, null);
        assertThat(decision()).isEmpty();
        for (String path : List.of(
                "/api" + initiative + "/actors",
                "/api" + initiative + "/enrolments",
                "/api/actors?initiative=" + stage.initiative(),
                "/api/tables/enrolments.json",
                "/api/tables/tasks.json")) {
            assertThat(api.get(director, path).toString()).as(path).doesNotContain(name, firm);
        }
        for (String path : List.of(
                "/actors/" + firm + before,
                initiative + "/enrolments" + before,
                initiative + "/history",
                "/actors/annulled",
                "/records/organisation/" + firm)) {
            assertThat(api.page(director, path)).as(path).contains(name);
        }
        api.page(director, "/");
        api.page(director, initiative);
        assertThat(register(name, taxId)).isNotEqualTo(firm);
        assertNoAlarm(duplicate);
    }

    @Test
    void aDependentRecordIsDescribedOnlyToItsTeam() {
        jdbc.update("""
                INSERT INTO business_need (id, initiative, organisation, what, source, said_on, at)
                VALUES (?::uuid, ?, ?::uuid, 'Crédito', 'CALL', CAST(past_change() AT TIME ZONE 'America/Bogota' AS date), past_change())
                """, UUID.randomUUID().toString(), stage.initiative(), firm);
        try {
            assertThat(annul(409, director).at("/records/0/type").asString()).isEqualTo("need");
            assertThat(annul(409, fixture.registered().director())
                            .path("records")
                            .toString())
                    .contains("\"other\"")
                    .doesNotContain("need", "Crédito");
        } finally {
            jdbc.update("DELETE FROM business_need WHERE organisation = ?::uuid", firm);
        }
    }

    @Test
    void aContributorLeavesWithItsLastPledgeAndCanThenBeAnnulled(@Autowired ApplicationContext context) {
        MoneyFixture money = new MoneyFixture(context);
        stage = money.stage;
        director = stage.director();
        String first = money.pledge(1_000_000, "contributor", name);
        String second = money.pledge(2_000_000, "contributor", name);
        money.annul(200, "movement", money.receive(first, 500_000));
        money.correct(200, "contribution", first, "amount", 900_000);
        String before = "?at=" + clock.instant();

        money.annul(200, "contribution", first);
        assertThat(money.get(money.path() + "/actors").toString()).contains(name);
        assertThat(money.page("/records/organisation/" + firm + "/annul")).contains("/contributions/" + second);
        money.annul(200, "contribution", second);
        assertThat(money.get(money.path() + "/actors").toString()).doesNotContain(name);
        assertNoAlarm(first);

        annul(409, fixture.registered().director());
        annul(200, director);

        String initiative = "/initiatives/" + stage.initiative();
        assertThat(money.page(initiative + "/history")).contains("un aporte ya anulado");
        assertThat(money.page(initiative + "/funding" + before)).contains(name);
        money.page(initiative + "/annulled");
        assertThat(records.on(initiative + "/funding")).isEmpty();
        assertNoAlarm(first);
    }

    @Test
    void firmProposedByAnotherTeamCannotBeAnnulled() {
        enrol();
        annul(409, fixture.registered().director());
    }

    @Test
    void participantInASubmittedDossierCannotBeAnnulled() {
        fixture.completeAllSteps(stage);
        firm = jdbc.queryForObject(
                "SELECT organisation::text FROM actor WHERE initiative = ? ORDER BY name LIMIT 1",
                String.class,
                stage.initiative());
        assertThat(annul(409, director).at("/records/0/type").asString()).isEqualTo("dossier");
    }

    @Test
    void aCorrectionChangesOnlyTheSentFields() {
        String route = "POST /api/records/organisation/" + firm + "/correct";
        Map<String, Object> body = Map.of("data", Map.of("municipality", "Bello"), "grounds", "Se mudó");
        api.page(director, "/records/organisation/" + firm + "/correct");
        api.call(200, director, route, body);
        api.call(409, director, route, body);

        assertThat(api.get(director, "/api/actors/" + firm).toString()).contains(name, "Bello");
        assertThat(api.page(director, "/actors/" + firm)).contains("/records/organisation/" + firm + "/annul");
        assertThat(api.page(director, "/records/organisation/" + firm)).contains("Envigado", "Se mudó");
        assertNoAlarm(firm);
    }

    private void assertNoAlarm(String other) {
        String stream = AuditStream.initiative(stage.initiative()).name();
        assertThat(records.findAll())
                .filteredOn(it -> it.stream().equals(stream)
                        || it.ids().containsValue(firm)
                        || it.ids().containsValue(other))
                .isEmpty();
    }

    private String register(String called, @Nullable String number) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "name",
                called,
                "kind",
                "FIRM",
                "size",
                "SMALL",
                "chainLinks",
                List.of("MACHINERY"),
                "constituted",
                true,
                "municipality",
                "Envigado"));
        if (number != null) {
            data.put("taxId", number);
        }
        return api.call(201, director, "POST /api/actors", Map.of("data", data))
                .path("id")
                .asString();
    }

    private void enrol() {
        api.call(
                201,
                director,
                "POST /api/initiatives/" + stage.initiative() + "/enrolments",
                Map.of("data", Map.of("taxId", taxId, "chainLink", "MACHINERY", "why", "Hace telares.")));
    }

    private Optional<String> decision() {
        return api.get(director, "/api/tasks")
                .path("items")
                .valueStream()
                .filter(it -> it.toString().contains("decide-enrolment"))
                .map(it -> it.path("id").asString())
                .findFirst();
    }

    private JsonNode annul(int status, UUID person) {
        return api.call(status, person, "POST /api/records/organisation/" + firm + "/annul", GROUNDS);
    }
}
