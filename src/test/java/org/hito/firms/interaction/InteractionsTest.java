package org.hito.firms.interaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.platform.MovableClock;
import org.hito.platform.sql.Cursor;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/** Tests recording the team's visits and calls to a firm, and the timeline on the firm's page that shows them. */
@HitoTest
class InteractionsTest {

    @Autowired
    ApplicationContext context;

    @Autowired
    MovableClock clock;

    private MoneyFixture fixture;
    private String firm;

    @BeforeEach
    void enrolAFirm() {
        fixture = new MoneyFixture(context);
        firm = fixture.firm("Telares");
    }

    @Test
    void theFormOnTheFirmsPageRecordsACallAndItsFollowUp() {
        String form = "/initiatives/" + fixture.stage.initiative() + "/interactions/new";
        assertThat(page("")).contains("action=\"" + form, "Sin registros", "Sin alianzas registradas");

        fixture.send(
                302,
                form,
                "firm",
                firm,
                "kind",
                "CALL",
                "day",
                fixture.today,
                "subject",
                "<b>Crédito</b>",
                "followUp",
                "Enviar tasas",
                "followUpDue",
                "");

        assertThat(page("")).containsSubsequence("Contactos", "Enviar tasas", "Llamada · ", "&lt;b&gt;Crédito");
        JsonNode todo = fixture.get(fixture.path() + "/todos").at("/items/0");
        assertThat(todo.path("due").asString())
                .isEqualTo(fixture.today.plusWeeks(1).toString());
        assertThat(fixture.page("/todos/" + todo.path("id").asString())).contains("/actors/" + firm);
    }

    @Test
    void aTeamRecordsAVisitToAFirmThatHasNotJoined() {
        firm = fixture.organisation("FIRM").path("id").asString();

        visit(201, "Primer acercamiento", fixture.today, Map.of("followUp", "Enviar el portafolio"));

        assertThat(page(""))
                .contains(
                        "Primer acercamiento",
                        "Enviar el portafolio",
                        fixture.stage.initiative() + "/interactions/new");
        assertThat(fixture.get(fixture.path() + "/actors").toString()).doesNotContain(firm);
    }

    @Test
    void aFollowUpIsOptionalAndCannotPrecedeItsVisit() {
        visit(201, "Planta", fixture.today, Map.of());
        visit(422, "Bodega", fixture.today, Map.of("followUpDue", fixture.today.minusDays(1)));
        visit(422, "Oficina", fixture.today.plusDays(3), Map.of());

        assertThat(fixture.get(fixture.path() + "/interactions").findValuesAsString("subject"))
                .containsExactly("Planta");
        assertThat(fixture.get(fixture.path() + "/todos").path("items")).isEmpty();
    }

    @Test
    void oneTimelineOrdersAllKindsByDateAndCanBeFiltered() {
        visit(201, "Segunda reunión", fixture.today, Map.of());
        visit(201, "Primera reunión", fixture.today.minusDays(9), Map.of());
        fixture.submit(
                201,
                fixture.path() + "/needs",
                Map.of(
                        "firm",
                        firm,
                        "what",
                        "Vender en Quito",
                        "source",
                        "VISIT",
                        "saidOn",
                        fixture.today.minusDays(4)));

        assertThat(page("")).containsSubsequence("Segunda reunión", "Vender en Quito", "Primera reunión");
        assertThat(page("?kind=NEEDS")).contains("Vender en Quito").doesNotContain("Primera reunión");
    }

    @Test
    void aLongTimelineContinuesOnTheNextPage() {
        for (int days = 0; days <= 20; days++) {
            visit(201, "Hace " + days + " jornadas", fixture.today.minusDays(days), Map.of());
        }
        String next = "?after=" + Cursor.of(20).encoded();

        assertThat(page("")).contains("Hace 19 jornadas", next).doesNotContain("Hace 20 jornadas");
        assertThat(page(next)).contains("Hace 20 jornadas").doesNotContain("Hace 19 jornadas");
    }

    @Test
    void onlyTheTeamAndAuditorsReadAVisitAndItsFollowUp() {
        String id = visit(201, "Cierre de planta", fixture.today, Map.of("followUp", "Buscar comprador"));
        CreationFixture people = fixture.bean(CreationFixture.class);

        assertThat(fixture.api.page(people.person("auditor", "AUDITOR"), "/actors/" + firm))
                .contains("Cierre de planta", "Buscar comprador")
                .doesNotContain("/interactions/new");
        for (UUID outsider : List.of(
                people.chair(fixture.stage),
                people.adviser(fixture.stage),
                people.registered().director())) {
            assertThat(fixture.api.page(outsider, "/actors/" + firm))
                    .doesNotContain(
                            "Cierre de planta", "Buscar comprador", fixture.stage.initiative() + "/interactions/new");
            fixture.api.call(404, outsider, "GET /api/interactions/" + id, null);
        }
    }

    @Test
    void aVisitCountsAsAttentionToAFirmAtRiskOfLeaving() {
        clock.moveTo(clock.instant().plus(Duration.ofDays(400)));
        assertThat(page("")).contains("En riesgo de retiro");

        visit(201, "Planta", fixture.today.plusDays(390), Map.of());

        assertThat(page("")).doesNotContain("En riesgo de retiro");
    }

    @Test
    void aMergeMovesVisitsAndFollowUpsToTheSurvivor() {
        visit(201, "Cierre de planta", fixture.today, Map.of("followUp", "Buscar comprador"));
        String survivor = fixture.organisation("FIRM").path("id").asString();

        fixture.post(200, "/api/actors/" + survivor + "/merge", Map.of("other", firm, "grounds", "Son la misma."));

        assertThat(fixture.page("/actors/" + survivor)).contains("Cierre de planta", "Buscar comprador");
        assertThat(fixture.bean(RecordCheck.class)
                        .in(Set.of(AuditStream.initiative(fixture.stage.initiative())), Set.of("interaction", "todo")))
                .isEmpty();
    }

    @Test
    void aFollowUpMovesWhenTheFirmOfItsVisitIsCorrected() {
        String visit = visit(201, "Planta", fixture.today, Map.of("followUp", "Enviar tasas"));
        visit(201, "Bodega", fixture.today, Map.of("followUp", "Buscar comprador"));
        String right = fixture.firm("Hilos");

        fixture.correct(200, "interaction", visit, "firm", right);

        assertThat(fixture.get(fixture.path() + "/todos").path("items"))
                .extracting(
                        it -> it.path("title").asString(),
                        it -> it.path("organisation").asString())
                .containsExactlyInAnyOrder(tuple("Enviar tasas", right), tuple("Buscar comprador", firm));
        assertThat(fixture.bean(RecordCheck.class)
                        .in(Set.of(AuditStream.initiative(fixture.stage.initiative())), Set.of("interaction", "todo")))
                .isEmpty();
    }

    private String visit(int status, String subject, LocalDate day, Map<String, Object> followUp) {
        Map<String, Object> data = new HashMap<>(followUp);
        data.putAll(Map.of("firm", firm, "kind", "VISIT", "day", day, "subject", subject));
        return fixture.submit(status, fixture.path() + "/interactions", data)
                .path("id")
                .asString("");
    }

    private String page(String query) {
        return fixture.page("/actors/" + firm + query);
    }
}
