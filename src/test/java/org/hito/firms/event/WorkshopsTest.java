package org.hito.firms.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.firms.FirmAuditEvents;
import org.hito.testing.AuditedCommandsCheck;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.hito.workflow.engine.Processes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** Tests workshops, and events that are recorded after they took place, through the REST API. */
@HitoTest
@ExtendWith(SendsTwice.class)
class WorkshopsTest extends AuditedCommandsCheck {

    @Autowired
    ApplicationContext context;

    @Autowired
    CreationFixture creation;

    @Autowired
    Processes processes;

    private MoneyFixture fixture;
    private String looms;
    private String threads;
    private List<String> steps;

    WorkshopsTest() {
        super("encounter", "guest", "deal", "contact");
    }

    @BeforeEach
    void registerFirms() {
        fixture = new MoneyFixture(context);
        looms = fixture.firm("Telares");
        threads = fixture.firm("Hilos");
        steps = creation.openSteps(fixture.stage);
    }

    @Test
    void aWorkshopInvitesAndChecksInButHasNoMeetingsOrSales() {
        String id = convene("WORKSHOP", 0);

        assertThat(newTasks()).containsExactly("answer-invitation", "answer-invitation");
        assertThat(processes.runningDefinition(FirmEventModel.ID, id)).isEmpty();
        mark(id, looms, true);
        for (String business : List.of("/meetings", "/contacts", "/deals")) {
            assertThat(fixture.submit(409, api(id) + business, Map.of()).toString())
                    .contains("Un taller no tiene");
        }
        assertThat(fixture.page("/encounters/" + id))
                .contains("Balance del taller")
                .doesNotContain("meetings-title", "deals-title", "contacts-title");

        fixture.submit(422, api(id) + "/conclusion", Map.of("held", "NO", "summary", "Nadie vino"));
        conclude(id, "Hubo acuerdo");
        assertThat(newTasks()).isEmpty();
        assertThat(standings(id)).isEqualTo(Map.of(looms, "CAME", threads, "STAYED_AWAY"));

        JsonNode corrected = conclude(id, "Hubo dos acuerdos");
        assertThat(corrected.path("status").asString()).isEqualTo("TOOK_PLACE");
        assertThat(corrected.path("summary").asString()).isEqualTo("Hubo dos acuerdos");
    }

    @Test
    void aWorkshopIsMovedAndCancelled() {
        String id = convene("WORKSHOP", 5);
        fixture.submit(409, api(id) + "/conclusion", Map.of("held", "YES", "summary", "Bien"));
        assertThat(change(200, id, 9).path("firstDay").asString())
                .isEqualTo(fixture.today.plusDays(9).toString());

        fixture.submit(200, api(id) + "/call-off", Map.of("grounds", "No hay salón ese día"));

        assertThat(fixture.get(api(id)).path("status").asString()).isEqualTo("CALLED_OFF");
        assertThat(newTasks()).isEmpty();
        change(409, id, 0);
    }

    @Test
    void resultsCountOnlyBusinessEvents() {
        record("WORKSHOP", -1, "firms", List.of(looms, threads));
        String fair = record("FAIR", -1, "firms", List.of(looms));
        sell(fair);

        for (String by : List.of("YEAR", "ENCOUNTER", "FIRM")) {
            JsonNode rows =
                    fixture.get(fixture.path() + "/encounters/results?by=" + by).path("items");
            assertThat(rows.findValuesAsString("present")).as(by).containsExactly("1");
            assertThat(rows.at("/0/sold/COP").asInt()).isEqualTo(9000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"WORKSHOP", "TRADE_MISSION"})
    void anEventThatIsRecordedAfterwardsAsksNobody(String kind) {
        String id = record(
                kind,
                0,
                "firms",
                List.of(looms),
                "others",
                List.of(Map.of("name", "Botones Río"), Map.of("name", "botones rio")));

        assertThat(fixture.get(api(id)).path("status").asString()).isEqualTo("TOOK_PLACE");
        assertThat(standings(id))
                .hasSize(2)
                .containsKey(looms)
                .allSatisfy((firm, it) -> assertThat(it).isEqualTo("CAME"));
        assertThat(creation.auditEvents(fixture.stage))
                .contains(FirmAuditEvents.ENCOUNTER_RECORDED)
                .doesNotContain(FirmAuditEvents.ENCOUNTER_CONVENED);
        fixture.submit(409, api(id) + "/invitations", Map.of("firms", List.of(threads)));
        change(422, id, 1);
        assertThat(change(200, id, -20).path("lastDay").asString())
                .isEqualTo(fixture.today.minusDays(20).toString());
        mark(id, looms, false);

        assertThat(standings(id)).containsEntry(looms, "STAYED_AWAY");
        assertThat(processes.runningDefinition(FirmEventModel.ID, id)).isEmpty();
        assertThat(newTasks()).doesNotContain("answer-invitation", "plan-meetings", "conclude-encounter");
        assertThat(context.getBean(JdbcClient.class)
                        .sql("SELECT count(*) FROM business_question WHERE encounter = ?::uuid")
                        .param(id)
                        .query(Integer.class)
                        .single())
                .isZero();
        fixture.annul(200, "event", id);
        assertThat(fixture.get(fixture.path() + "/encounters").path("items")).isEmpty();
    }

    @Test
    void onlyTheTeamRecordsAnEventAndOnlyAPastOne() {
        String path = fixture.path() + "/encounters/held";
        assertThat(fixture.submit(422, path, event("WORKSHOP", 1)).findValuesAsString("field"))
                .containsExactly("firstDay");
        assertThat(fixture.submit(422, path, event("WORKSHOP", -1, "lastDay", fixture.today.minusDays(2)))
                        .findValuesAsString("field"))
                .containsExactly("lastDay");
        fixture.submit(422, path, event("WORKSHOP", -1, "firms", List.of(new MoneyFixture(context).firm("Ajena"))));
        Map<String, Object> body = Map.of("data", event("WORKSHOP", -1));
        UUID stranger = creation.registered().director();
        fixture.api.call(403, fixture.member("SECRETARY"), "POST " + path, body);
        assertThat(fixture.api.status(stranger, "POST " + path, body))
                .isEqualTo(fixture.api.status(stranger, "POST " + fixture.path() + "/encounters", body));
        fixture.api.call(404, stranger, "POST " + api(record("WORKSHOP", -1)) + "/conclusion", body);
    }

    @Test
    void aNameWithoutLettersIsNoServerError() {
        assertThat(fixture.api.status(
                        fixture.stage.director(),
                        "POST " + fixture.path() + "/encounters/held",
                        Map.of("data", event("WORKSHOP", -1, "others", List.of(Map.of("name", "..."))))))
                .isLessThan(500);
    }

    @Test
    void anEventThatIsCorrectedToAWorkshopLosesItsProcessAndMeetings() {
        String id = convene("VISIT", 5);
        fixture.submit(
                200,
                api(id) + "/meetings",
                Map.of("meetings", List.of(Map.of("one", looms, "other", threads, "why", "Se buscan"))));

        fixture.correct(200, "event", id, "kind", "WORKSHOP");

        assertThat(newTasks()).containsExactly("answer-invitation", "answer-invitation");
        assertThat(fixture.get(api(id) + "/meetings").path("items")).isEmpty();
        fixture.correct(409, "event", id, "kind", "FAIR");
        fixture.correct(200, "event", id, "name", "Otro nombre");
    }

    @Test
    void aRecordedEventChangesItsKindUntilItHasASale() {
        String id = record("WORKSHOP", -1, "firms", List.of(looms));
        fixture.correct(200, "event", id, "kind", "FAIR");
        sell(id);
        fixture.correct(409, "event", id, "kind", "WORKSHOP");
        fixture.submit(409, api(id) + "/conclusion", Map.of("held", "YES", "summary", "Bien"));
    }

    private Map<String, Object> event(String kind, int days, Object... more) {
        Map<String, Object> data = new HashMap<>(Map.of(
                "kind",
                kind,
                "name",
                "Jornada textil",
                "purpose",
                "Oír a las empresas",
                "firstDay",
                fixture.today.plusDays(days),
                "place",
                "Salón 2",
                "agenda",
                "La cadena"));
        for (int i = 0; i < more.length; i += 2) {
            data.put((String) more[i], more[i + 1]);
        }
        return data;
    }

    private String convene(String kind, int days) {
        return fixture.submit(201, fixture.path() + "/encounters", event(kind, days, "guests", "ALL"))
                .path("id")
                .asString();
    }

    private String record(String kind, int days, Object... more) {
        return fixture.submit(201, fixture.path() + "/encounters/held", event(kind, days, more))
                .path("id")
                .asString();
    }

    private JsonNode change(int status, String id, int days) {
        Map<String, Object> data = event("", days, "grounds", "La fecha era otra");
        data.remove("kind");
        return fixture.submit(status, api(id) + "/changes", data);
    }

    private JsonNode conclude(String id, String summary) {
        return fixture.submit(200, api(id) + "/conclusion", Map.of("held", "YES", "summary", summary));
    }

    private void mark(String id, String firm, boolean came) {
        fixture.post(200, api(id) + "/guests", Map.of("marks", List.of(Map.of("firm", firm, "came", came))));
    }

    private void sell(String id) {
        fixture.submit(
                201,
                api(id) + "/deals",
                Map.of(
                        "seller",
                        looms,
                        "buyer",
                        "Almacenes",
                        "what",
                        "Telas",
                        "amount",
                        9000,
                        "currency",
                        "COP",
                        "day",
                        fixture.today.minusDays(1)));
    }

    private Map<String, String> standings(String id) {
        return fixture.get(api(id) + "/guests")
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(
                        it -> it.at("/firm/id").asString(),
                        it -> it.path("standing").asString()));
    }

    private List<String> newTasks() {
        return creation.openSteps(fixture.stage).stream()
                .filter(it -> !steps.contains(it))
                .toList();
    }

    private static String api(String id) {
        return "/api/encounters/" + id;
    }
}
