package org.hito.browser;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.testing.CouncilCommands;
import tools.jackson.databind.node.ObjectNode;

/** Brings councils into the states in which the forms of sessions, choices and minutes open. It moves the clock. */
record CouncilFormStates(CouncilFixture fixture, CouncilCommands councils, SessionClient client, MovableClock clock) {

    private record Session(String path, UUID secretary) {}

    private static final String CHOICE = """
            {"data":{"title":"Mercado de la misión","text":"Se pide elegir el destino.","about":"OTHER","places":1,
            "options":[{"name":"Chile"},{"name":"Panamá"}],"by":"MOST_VOTES","tie":"NOBODY","way":"SESSION"}}
            """;
    private static final String WORDING = """
            {"data":{"title":"Movilizar la moda","discussed":"Se oyó a las empresas.",
            "tasks":[{"text":"Enviar el mapa","name":"Ana Luz","until":"2035-01-31"}]}}
            """;

    /** Leaves the tasks open, and returns the forms that have no task. */
    List<FormLocation> prepare() {
        recuseEverybody();
        beginWithMilestone(); // open-session-item
        decideTheOnlyItem(); // close-session
        FormLocation minutes = wordAPoint();
        FormLocation vote = showOneHand(beginWithMilestone(), "APPROVE");
        // Last, so that its members can still vote when the clock stops moving.
        FormLocation choice = showOneHand(beginWithChoice(), "1");
        return List.of(minutes, vote, choice);
    }

    /** Opens {@code call-again}. */
    private void recuseEverybody() {
        SubmittedMilestone council = fixture.council(2);
        fixture.secretary(council);
        for (UUID member : council.members()) {
            fixture.run(member, () -> councils.recuse(fixture.last(council).id(), "Impedimento"));
        }
    }

    private Session beginWithMilestone() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        return begin(secretary, client.filled(secretary, council.body()));
    }

    /** The members get {@code choose-among} when the item opens. */
    private Session beginWithChoice() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String choice = client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), CHOICE);
        ObjectNode agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(JsonPath.<String>read(choice, "$.item"));
        return begin(secretary, agenda);
    }

    private Session begin(UUID secretary, ObjectNode agenda) {
        Session session = new Session(client.convened(secretary, agenda), secretary);
        clock.moveTo(client.planned(session.path(), secretary));
        send(session, "/attendance", client.attendance(3, "0", "1", "2"));
        return session;
    }

    /** The form then starts with that hand, and with two empty rows. */
    private FormLocation showOneHand(Session session, String vote) {
        send(session, "/items/1/open", "{}");
        send(session, "/items/1/show-of-hands", "{\"data\":{\"hands\":[{},{\"vote\":\"%s\"},{}]}}".formatted(vote));
        String item = session.path() + "/items/1";
        return new FormLocation(session.secretary(), item.replace("/api", "") + "/hands", item + "/show-of-hands");
    }

    private Session decideTheOnlyItem() {
        Session session = beginWithMilestone();
        send(session, "/items/1/open", "{}");
        send(session, "/items/1/show-of-hands", "{\"data\":{\"everybody\":\"APPROVE\",\"hands\":[{},{},{}]}}");
        send(session, "/items/1/count", "{}");
        return session;
    }

    private FormLocation wordAPoint() {
        Session session = decideTheOnlyItem();
        send(session, "/close", "{}");
        String all = client.text(session.secretary(), get("/api/minutes?limit=100"));
        List<String> ids = JsonPath.read(all, "$.items[?(@.session == '%s')].id".formatted(client.id(session.path())));
        String minutes = "/minutes/" + ids.get(0);
        client.ok(session.secretary(), post("/api" + minutes + "/points/1"), WORDING);
        String draft = client.text(session.secretary(), get("/api" + minutes + "/draft"));
        List<String> points = JsonPath.read(draft, "$.points[?(@.number == 1)].id");
        return new FormLocation(
                session.secretary(), minutes + "/points/1", "/api/forms/word-point?about=" + points.get(0));
    }

    private void send(Session session, String path, String body) {
        client.ok(session.secretary(), post(session.path() + path), body);
    }
}
