package org.hito.annulment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.finance.MoneyFixture;
import org.hito.firms.event.EventSample;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.workflow.engine.Processes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;

/**
 * Tests the correction and annulment rules that are specific to one type of record, such as comments.
 * {@link EveryRecordTypeTest} covers the common rules.
 */
@HitoTest
@AtDepth(Depth.CI)
class PlainRecordRulesTest {

    private static final Map<String, Object> GROUNDS = Map.of("grounds", MoneyFixture.GROUNDS);

    @Autowired
    ApplicationContext context;

    private MoneyFixture fixture;

    @BeforeEach
    void begin() {
        fixture = new MoneyFixture(context);
    }

    @AfterEach
    void nothingDiffersFromTheLog() {
        assertThat(fixture.bean(RecordCheck.class).findAll()).isEmpty();
    }

    @Test
    void onlyItsAuthorCorrectsACommentAndItBlocksItsSubject() {
        UUID author = fixture.member("PROFESSIONAL");
        UUID colleague = fixture.member("SECRETARY");
        String todo = id(fixture.submit(
                201, fixture.path() + "/todos", Map.of("title", "Cotizar", "assignee", author, "due", fixture.today)));
        String comment = id(fixture.api.call(201, author, "POST /api/comments/todos/" + todo, Map.of("text", "Hoy")));
        String path = "/records/comment/" + comment;

        fixture.correct(403, "comment", comment, "text", "Mañana");
        fixture.api.call(403, colleague, "POST /api" + path + "/annul", GROUNDS);
        assertThat(fixture.page(path)).contains(path + "/annul").doesNotContain(path + "/correct");
        assertThat(fixture.page("/todos/" + todo)).contains(path).doesNotContain(path + "/correct");
        assertThat(fixture.api.page(colleague, "/todos/" + todo)).doesNotContain(path);
        fixture.api.call(200, author, "POST /api" + path + "/correct", Map.of("data", Map.of("text", "Mañana")));
        assertThat(fixture.page(path)).contains("Hoy", "Mañana");
        fixture.api.call(422, author, "POST /api" + path + "/annul", Map.of());
        fixture.api.call(
                422, author, "POST /api/records/todo/" + todo + "/correct", Map.of("data", Map.of("title", "Pagar")));

        assertThat(fixture.annul(409, "todo", todo).toString()).contains(path);
        fixture.annul(200, "comment", comment);
        fixture.annul(200, "todo", todo);
    }

    @Test
    void annullingMeetingsRestoresTheRules() {
        List<String> firms = List.of(fixture.firm("Telares"), fixture.firm("Hilos"));
        Map<String, Object> founded = Map.of(
                "name",
                "Red",
                "purpose",
                "Comprar",
                "foundedOn",
                fixture.today.minusDays(9),
                "firms",
                firms,
                "rules",
                "Un voto");
        String network = id(fixture.submit(201, fixture.path() + "/networks", founded));
        String path = "/api/networks/" + network;
        for (int votes : List.of(2, 3)) {
            fixture.submit(
                    200,
                    path + "/events",
                    Map.of(
                            "kind",
                            "MEETING",
                            "day",
                            fixture.today.minusDays(5 - votes),
                            "firms",
                            firms,
                            "words",
                            "Reforma",
                            "rulesChanged",
                            true,
                            "rules",
                            votes + " votos"));
        }
        String second = fixture.get(path).at("/events/0/id").asString();
        String first = fixture.get(path).at("/events/1/id").asString();

        assertThat(fixture.page("/networks/" + network)).contains("/records/network-event/" + first);
        fixture.correct(422, "network-event", first, "kind", "FAIR");
        fixture.correct(422, "network-event", first, "day", fixture.today.minusDays(10));
        fixture.correct(200, "network", network, "name", "Red de compras");
        fixture.annul(409, "network", network);
        fixture.annul(200, "network-event", second);
        assertThat(fixture.get(path).at("/rules/0/words").asString()).isEqualTo("2 votos");
        fixture.annul(200, "network-event", first);
        assertThat(fixture.get(path).at("/rules/0/words").asString()).isEqualTo("Un voto");
        nothingDiffersFromTheLog();
        fixture.annul(200, "network", network);
    }

    @Test
    void anEventIsAnnulledAfterItsSalesAndItsTasksEnd() {
        String firm = fixture.firm("Telares");
        String event = EventSample.convene(fixture);
        String path = "/api/encounters/" + event;
        fixture.post(200, path + "/guests", Map.of("marks", List.of(Map.of("firm", firm))));
        String deal = id(fixture.submit(
                201,
                path + "/deals",
                Map.of(
                        "seller",
                        firm,
                        "buyer",
                        "Almacenes",
                        "what",
                        "Telas",
                        "amount",
                        9000,
                        "currency",
                        "USD",
                        "day",
                        fixture.today)));
        CreationFixture tasks = fixture.bean(CreationFixture.class);
        assertThat(tasks.openSteps(fixture.stage)).contains("plan-meetings");

        fixture.correct(409, "event", event, "place", "Coliseo");
        fixture.correct(422, "deal", deal, "day", fixture.today.minusDays(1));
        assertThat(fixture.page("/records/deal/" + deal + "/correct")).contains("Almacenes");
        fixture.correct(200, "deal", deal, "amount", 900);
        nothingDiffersFromTheLog();
        assertThat(fixture.annul(409, "event", event).toString()).contains("/records/deal/" + deal);
        fixture.annul(200, "deal", deal);
        fixture.annul(200, "event", event);

        assertThat(tasks.openSteps(fixture.stage))
                .doesNotContain("plan-meetings", "conclude-encounter", "answer-invitation");
        assertThat(fixture.bean(Processes.class)
                        .node("encounter", event)
                        .filter(it -> it.state().equals("ACTIVE")))
                .isEmpty();
        fixture.page("/initiatives/" + fixture.stage.initiative() + "/history");
    }

    private static String id(JsonNode record) {
        return record.path("id").asString();
    }
}
