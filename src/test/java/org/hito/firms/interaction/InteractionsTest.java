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
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;
import org.hito.platform.Cursor;
import org.hito.platform.MovableClock;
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

    private MoneyScene scene;
    private String firm;

    @BeforeEach
    void enrolAFirm() {
        scene = new MoneyScene(context);
        firm = scene.firm("Telares");
    }

    @Test
    void theFormOnTheFirmsPageRecordsACallAndItsFollowUp() {
        String form = "/initiatives/" + scene.stage.initiative() + "/interactions/new";
        assertThat(page("")).contains("action=\"" + form, "Sin registros", "Sin alianzas registradas");

        scene.send(
                302,
                form,
                "firm",
                firm,
                "kind",
                "CALL",
                "day",
                scene.today,
                "subject",
                "<b>Crédito</b>",
                "followUp",
                "Enviar tasas",
                "followUpDue",
                "");

        assertThat(page("")).containsSubsequence("Contactos", "Enviar tasas", "Llamada · ", "&lt;b&gt;Crédito");
        JsonNode todo = scene.get(scene.path() + "/todos").at("/items/0");
        assertThat(todo.path("due").asString())
                .isEqualTo(scene.today.plusWeeks(1).toString());
        assertThat(scene.page("/todos/" + todo.path("id").asString())).contains("/actors/" + firm);
    }

    @Test
    void aTeamRecordsAVisitToAFirmThatHasNotJoined() {
        firm = scene.organisation("FIRM").path("id").asString();

        visit(201, "Primer acercamiento", scene.today, Map.of("followUp", "Enviar el portafolio"));

        assertThat(page(""))
                .contains(
                        "Primer acercamiento", "Enviar el portafolio", scene.stage.initiative() + "/interactions/new");
        assertThat(scene.get(scene.path() + "/actors").toString()).doesNotContain(firm);
    }

    @Test
    void aFollowUpIsOptionalAndCannotPrecedeItsVisit() {
        visit(201, "Planta", scene.today, Map.of());
        visit(422, "Bodega", scene.today, Map.of("followUpDue", scene.today.minusDays(1)));
        visit(422, "Oficina", scene.today.plusDays(3), Map.of());

        assertThat(scene.get(scene.path() + "/interactions").findValuesAsString("subject"))
                .containsExactly("Planta");
        assertThat(scene.get(scene.path() + "/todos").path("items")).isEmpty();
    }

    @Test
    void oneTimelineOrdersAllKindsByDateAndCanBeFiltered() {
        visit(201, "Segunda reunión", scene.today, Map.of());
        visit(201, "Primera reunión", scene.today.minusDays(9), Map.of());
        scene.submit(
                201,
                scene.path() + "/needs",
                Map.of("firm", firm, "what", "Vender en Quito", "source", "VISIT", "saidOn", scene.today.minusDays(4)));

        assertThat(page("")).containsSubsequence("Segunda reunión", "Vender en Quito", "Primera reunión");
        assertThat(page("?kind=NEEDS")).contains("Vender en Quito").doesNotContain("Primera reunión");
    }

    @Test
    void aLongTimelineContinuesOnTheNextPage() {
        for (int days = 0; days <= 20; days++) {
            visit(201, "Hace " + days + " jornadas", scene.today.minusDays(days), Map.of());
        }
        String next = "?after=" + Cursor.of(20).encoded();

        assertThat(page("")).contains("Hace 19 jornadas", next).doesNotContain("Hace 20 jornadas");
        assertThat(page(next)).contains("Hace 20 jornadas").doesNotContain("Hace 19 jornadas");
    }

    @Test
    void onlyTheTeamAndAuditorsReadAVisitAndItsFollowUp() {
        String id = visit(201, "Cierre de planta", scene.today, Map.of("followUp", "Buscar comprador"));
        CreationScene people = scene.bean(CreationScene.class);

        assertThat(scene.api.page(people.person("auditor", "AUDITOR"), "/actors/" + firm))
                .contains("Cierre de planta", "Buscar comprador")
                .doesNotContain("/interactions/new");
        for (UUID outsider : List.of(
                people.chair(scene.stage),
                people.adviser(scene.stage),
                people.registered().director())) {
            assertThat(scene.api.page(outsider, "/actors/" + firm))
                    .doesNotContain(
                            "Cierre de planta", "Buscar comprador", scene.stage.initiative() + "/interactions/new");
            scene.api.call(404, outsider, "GET /api/interactions/" + id, null);
        }
    }

    @Test
    void aVisitCountsAsAttentionToAFirmAtRiskOfLeaving() {
        clock.moveTo(clock.instant().plus(Duration.ofDays(400)));
        assertThat(page("")).contains("En riesgo de retiro");

        visit(201, "Planta", scene.today.plusDays(390), Map.of());

        assertThat(page("")).doesNotContain("En riesgo de retiro");
    }

    @Test
    void aMergeMovesVisitsAndFollowUpsToTheSurvivor() {
        visit(201, "Cierre de planta", scene.today, Map.of("followUp", "Buscar comprador"));
        String survivor = scene.organisation("FIRM").path("id").asString();

        scene.post(200, "/api/actors/" + survivor + "/merge", Map.of("other", firm, "grounds", "Son la misma."));

        assertThat(scene.page("/actors/" + survivor)).contains("Cierre de planta", "Buscar comprador");
        assertThat(scene.bean(RecordCheck.class)
                        .in(Set.of(AuditStream.initiative(scene.stage.initiative())), Set.of("interaction", "todo")))
                .isEmpty();
    }

    @Test
    void aFollowUpMovesWhenTheFirmOfItsVisitIsCorrected() {
        String visit = visit(201, "Planta", scene.today, Map.of("followUp", "Enviar tasas"));
        visit(201, "Bodega", scene.today, Map.of("followUp", "Buscar comprador"));
        String right = scene.firm("Hilos");

        scene.correct(200, "interaction", visit, "firm", right);

        assertThat(scene.get(scene.path() + "/todos").path("items"))
                .extracting(it -> it.path("title").asString(), it -> it.path("organisation")
                        .asString())
                .containsExactlyInAnyOrder(tuple("Enviar tasas", right), tuple("Buscar comprador", firm));
        assertThat(scene.bean(RecordCheck.class)
                        .in(Set.of(AuditStream.initiative(scene.stage.initiative())), Set.of("interaction", "todo")))
                .isEmpty();
    }

    private String visit(int status, String subject, LocalDate day, Map<String, Object> followUp) {
        Map<String, Object> data = new HashMap<>(followUp);
        data.putAll(Map.of("firm", firm, "kind", "VISIT", "day", day, "subject", subject));
        return scene.submit(status, scene.path() + "/interactions", data)
                .path("id")
                .asString("");
    }

    private String page(String query) {
        return scene.page("/actors/" + firm + query);
    }
}
