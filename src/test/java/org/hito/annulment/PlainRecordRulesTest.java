package org.hito.annulment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationScene;
import org.hito.finance.MoneyScene;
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

    private static final Map<String, Object> GROUNDS = Map.of("grounds", MoneyScene.GROUNDS);

    @Autowired
    ApplicationContext context;

    private MoneyScene scene;

    @BeforeEach
    void begin() {
        scene = new MoneyScene(context);
    }

    @AfterEach
    void nothingDiffersFromTheLog() {
        assertThat(scene.bean(RecordCheck.class).findAll()).isEmpty();
    }

    @Test
    void onlyItsAuthorCorrectsACommentAndItBlocksItsSubject() {
        UUID author = scene.member("PROFESSIONAL");
        UUID colleague = scene.member("SECRETARY");
        String todo = id(scene.submit(
                201, scene.path() + "/todos", Map.of("title", "Cotizar", "assignee", author, "due", scene.today)));
        String comment = id(scene.api.call(201, author, "POST /api/comments/todos/" + todo, Map.of("text", "Hoy")));
        String path = "/records/comment/" + comment;

        scene.correct(403, "comment", comment, "text", "Mañana");
        scene.api.call(403, colleague, "POST /api" + path + "/annul", GROUNDS);
        assertThat(scene.page(path)).contains(path + "/annul").doesNotContain(path + "/correct");
        assertThat(scene.page("/todos/" + todo)).contains(path).doesNotContain(path + "/correct");
        assertThat(scene.api.page(colleague, "/todos/" + todo)).doesNotContain(path);
        scene.api.call(200, author, "POST /api" + path + "/correct", Map.of("data", Map.of("text", "Mañana")));
        assertThat(scene.page(path)).contains("Hoy", "Mañana");
        scene.api.call(422, author, "POST /api" + path + "/annul", Map.of());
        scene.api.call(
                422, author, "POST /api/records/todo/" + todo + "/correct", Map.of("data", Map.of("title", "Pagar")));

        assertThat(scene.annul(409, "todo", todo).toString()).contains(path);
        scene.annul(200, "comment", comment);
        scene.annul(200, "todo", todo);
    }

    @Test
    void annullingMeetingsRestoresTheRules() {
        List<String> firms = List.of(scene.firm("Telares"), scene.firm("Hilos"));
        Map<String, Object> founded = Map.of(
                "name",
                "Red",
                "purpose",
                "Comprar",
                "foundedOn",
                scene.today.minusDays(9),
                "firms",
                firms,
                "rules",
                "Un voto");
        String network = id(scene.submit(201, scene.path() + "/networks", founded));
        String path = "/api/networks/" + network;
        for (int votes : List.of(2, 3)) {
            scene.submit(
                    200,
                    path + "/events",
                    Map.of(
                            "kind",
                            "MEETING",
                            "day",
                            scene.today.minusDays(5 - votes),
                            "firms",
                            firms,
                            "words",
                            "Reforma",
                            "rulesChanged",
                            true,
                            "rules",
                            votes + " votos"));
        }
        String second = scene.get(path).at("/events/0/id").asString();
        String first = scene.get(path).at("/events/1/id").asString();

        assertThat(scene.page("/networks/" + network)).contains("/records/network-event/" + first);
        scene.correct(422, "network-event", first, "kind", "FAIR");
        scene.correct(422, "network-event", first, "day", scene.today.minusDays(10));
        scene.correct(200, "network", network, "name", "Red de compras");
        scene.annul(409, "network", network);
        scene.annul(200, "network-event", second);
        assertThat(scene.get(path).at("/rules/0/words").asString()).isEqualTo("2 votos");
        scene.annul(200, "network-event", first);
        assertThat(scene.get(path).at("/rules/0/words").asString()).isEqualTo("Un voto");
        nothingDiffersFromTheLog();
        scene.annul(200, "network", network);
    }

    @Test
    void anEventIsAnnulledAfterItsSalesAndItsTasksEnd() {
        String firm = scene.firm("Telares");
        String event = EventSample.convene(scene);
        String path = "/api/encounters/" + event;
        scene.post(200, path + "/guests", Map.of("marks", List.of(Map.of("firm", firm))));
        String deal = id(scene.submit(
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
                        scene.today)));
        CreationScene tasks = scene.bean(CreationScene.class);
        assertThat(tasks.waiting(scene.stage)).contains("plan-meetings");

        scene.correct(409, "event", event, "place", "Coliseo");
        scene.correct(422, "deal", deal, "day", scene.today.minusDays(1));
        assertThat(scene.page("/records/deal/" + deal + "/correct")).contains("Almacenes");
        scene.correct(200, "deal", deal, "amount", 900);
        nothingDiffersFromTheLog();
        assertThat(scene.annul(409, "event", event).toString()).contains("/records/deal/" + deal);
        scene.annul(200, "deal", deal);
        scene.annul(200, "event", event);

        assertThat(tasks.waiting(scene.stage))
                .doesNotContain("plan-meetings", "conclude-encounter", "answer-invitation");
        assertThat(scene.bean(Processes.class).node("encounter", event).filter(it -> it.state()
                        .equals("ACTIVE")))
                .isEmpty();
        scene.page("/initiatives/" + scene.stage.initiative() + "/history");
    }

    private static String id(JsonNode record) {
        return record.path("id").asString();
    }
}
