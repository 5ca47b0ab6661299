package org.hito.simulation;

import static org.hito.simulation.Chamber.is;
import static org.hito.simulation.Operation.delete;
import static org.hito.simulation.Operation.post;
import static org.hito.simulation.Operation.put;

import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.hito.council.session.SessionClient;
import org.hito.testing.Pdfs;
import org.springframework.mock.web.MockMultipartFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What people do before, during and after a council's session. */
final class SessionOperations {

    static final String PASSWORD = "una frase larga de prueba";

    private static final String SESSION = "/sessions/{session}";
    private static final String POINT = SESSION + "/items/{point}";
    private static final String MINUTES = "/minutes/{minutes}";
    private static final Predicate<JsonNode> CONVENED = is("/status", "CONVENED");
    private static final Predicate<JsonNode> OPEN = is("/status", "OPEN");
    private static final Predicate<JsonNode> WAITING = is("/status", "WAITING");

    static final List<Operation> SESSIONS = List.of(
            post("/sessions")
                    .by(Who.OFFICER)
                    .where("body", is("/retiredOn", ""))
                    .when(it -> it.chamber.all("/sessions").stream().noneMatch(CONVENED.or(OPEN)))
                    .with(SessionOperations::notice)
                    .weight(4)
                    .essential(),
            // The only way to go on with an adjourned matter from which the chair is recused.
            post("/sessions")
                    .by(Who.ANY_SECRETARY)
                    .when(it -> CouncilOperations.chooseAdjourned(it)
                            && it.chamber.all("/sessions").stream().noneMatch(CONVENED.or(OPEN)))
                    .with(SessionOperations::notice)
                    .remedy(),
            before("/move")
                    .with(it -> Map.of(
                            "date",
                            it.chamber.day(it.chamber.between(5, 20)),
                            "time",
                            "08:00",
                            "grounds",
                            it.grounds())),
            before("/cancel").when(it -> it.chamber.chance(15)).grounds().offeredAs("cancel"),
            before("/agenda")
                    .with(it -> Map.of(
                            "points",
                            it.subject("session")
                                    .path("agenda")
                                    .valueStream()
                                    .map(point -> Map.of(
                                            "number",
                                            point.path("number"),
                                            "minutes",
                                            15,
                                            "secret",
                                            it.chamber.chance(20)))
                                    .toList())),
            before("/apologies").by(Who.MEMBER).with(it -> Map.of("comes", false, "grounds", it.grounds())),
            inviteGuest(),
            inviteGuest()
                    .then(delete(SESSION + "/guests/{guest}").when(it -> chooseLast(it, "guest", "/guests", "/id"))),
            attachPaper(),
            attachPaper()
                    .then(delete(SESSION + "/papers/{paper}").when(it -> chooseLast(it, "paper", "/papers", "/href"))),
            delete("/bodies/{body}/agendas/{agenda}").by(Who.OFFICER),
            onSession("/items", CONVENED.or(OPEN))
                    .with(it -> Map.of(
                            "title",
                            it.chamber.unique("Alianza"),
                            "text",
                            "Se propone una alianza.",
                            "grounds",
                            it.grounds()))
                    .weight(2),
            onSession("/attendance", CONVENED.or(OPEN))
                    .with(SessionOperations::attendance)
                    .weight(4)
                    .essential()
                    .remedy(),
            // Chance alone seldom gets from the attendance to a show of hands within one day.
            onSession("/attendance", CONVENED)
                    .with(SessionOperations::attendance)
                    .then(post(POINT + "/open")
                            .by(Who.SESSION_OFFICER)
                            .where("point", WAITING.and(is("/heard", "false")))
                            .then(disputed(post(POINT + "/show-of-hands").by(Who.SESSION_OFFICER))))
                    .weight(6)
                    .essential(),
            during("/agenda/approve").offeredAs("approve-agenda"),
            during("/officers").with(it -> Map.of("secretary", it.chamber.pick(Who.withRole(it.chamber, "SECRETARY")))),
            during("/remarks").by(Who.MEMBER).with(it -> Map.of("text", it.grounds())),
            during("/items/{point}/open").where("point", WAITING).weight(5).essential(),
            during("/items/{point}/present").where("point", WAITING),
            during("/items/{point}/guests")
                    .where("point", WAITING)
                    .with(it -> Map.of("name", it.chamber.unique("Invitada")))
                    .then(post(POINT + "/present")
                            .by(Who.SESSION_OFFICER)
                            .then(post(POINT + "/clear-room").by(Who.SESSION_OFFICER))),
            during("/agenda/present"),
            during("/items/{point}/leave-out")
                    .where("point", WAITING)
                    .with(it -> Map.of(
                            "grounds", it.grounds(), "then", it.chamber.oneOf("WRITTEN_VOTE", "ANOTHER_SESSION"))),
            before("/items/{point}/recusals")
                    .by(Who.MEMBER)
                    .where("point", WAITING)
                    .grounds(),
            showOfHands().with(it -> Map.of("data", Map.of("everybody", "APPROVE"))),
            during("/items/{point}/unanimous-hands")
                    .where("point", WAITING.or(OPEN).and(is("/heard", "false")))
                    .weight(3),
            disputed(showOfHands()).weight(4).essential(),
            consent()
                    .then(post("/rounds/{round}/consent/objection")
                            .when(it -> it.chamber.chance(60))
                            .by("{voter/person}"))
                    .weight(3)
                    .essential(),
            during("/items/{point}/count")
                    .by(Who.PRESIDING)
                    .where("point", OPEN)
                    .weight(2)
                    .remedy(),
            during("/close")
                    .when(it -> it.chamber.chance(40))
                    .with(it -> Map.of("data", Map.of()))
                    .weight(2));

    static final List<Operation> OF_MINUTES = List.of(
            post("/minutes/votes/{round}")
                    .by(Who.OFFICER)
                    .where("round", is("/status", "CLOSED").and(is("/inSession", "false")))
                    .weight(2)
                    .with(it -> Map.of("secretary", it.chamber.pick(Who.withRole(it.chamber, "SECRETARY")))),
            editPoint(),
            editPoint()
                    .where("passage", it -> it.path("comments").valueStream().anyMatch(is("/answered", "false")))
                    .remedy(),
            draftOfSession("/points/{point}/place")
                    .when(SessionOperations::firstPoint)
                    .with(it -> Map.of("place", 2)),
            draft("/sharing")
                    .with(it -> Map.of("until", it.chamber.day(5)))
                    .then(post(MINUTES + "/points/{point}/comments")
                            .by("{seat/person}")
                            .when(SessionOperations::firstPoint)
                            .with(it -> Map.of("text", it.grounds()))),
            draftOfSession("/formalities").with(it -> Map.of("type", "EXTRAORDINARY", "agendaApproved", true)),
            draftOfSession("/attendance")
                    .with(it -> Map.of("seat", it.id("seat"), "mode", "REMOTE", "grounds", it.grounds())),
            draft("/approve").by(Who.CHAIR).offeredAs("approve").weight(2).essential(),
            put("/people/{person}/password")
                    .by(Who.ADMIN)
                    .where("minutes", is("/status", "APPROVED"))
                    .when(SessionOperations::chooseSigner)
                    .with(it -> Map.of("password", PASSWORD))
                    .then(post(MINUTES + "/signatures")
                            .by("{person/username}")
                            .with(it -> Map.of("password", PASSWORD, "statement", "Firmo el acta")))
                    .weight(2)
                    .essential(),
            post(MINUTES + "/corrections")
                    .by(Who.SIGNER)
                    .where("minutes", is("/status", "SIGNED"))
                    .with(it -> Map.of("text", it.grounds())));

    private SessionOperations() {}

    private static Operation onSession(String command, Predicate<JsonNode> state) {
        return post(SESSION + command).by(Who.SESSION_OFFICER).where("session", state);
    }

    private static Operation before(String command) {
        return onSession(command, CONVENED);
    }

    private static Operation during(String command) {
        return onSession(command, OPEN);
    }

    private static Operation inviteGuest() {
        return before("/items/{point}/guests").with(it -> Map.of("name", it.chamber.unique("Invitada")));
    }

    private static Operation attachPaper() {
        return before("/items/{point}/papers")
                .with(it -> new MockMultipartFile("file", "anexo.pdf", null, Pdfs.blank()));
    }

    private static Operation showOfHands() {
        return during("/items/{point}/show-of-hands").where("point", OPEN.and(is("/heard", "false")));
    }

    /** A member objects to a recorded hand, and it is recorded again. */
    private static Operation disputed(Operation showOfHands) {
        return showOfHands
                .with(SessionOperations::hands)
                .then(post(POINT + "/objections")
                        .by("{seat/person}")
                        .with(it -> Map.of("grounds", it.wordsOf(it.person())))
                        .then(post(POINT + "/show-of-hands")
                                .by(Who.SESSION_OFFICER)
                                .with(SessionOperations::hands)));
    }

    /** Fills in the empty rows and changes some others. One member's reasons may come as the shared text. */
    private static Object hands(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        JsonNode form = chamber.client
                .get(attempt.person(), attempt.fill(POINT + "/show-of-hands"))
                .body()
                .deepCopy();
        List<JsonNode> people = chamber.all("/people");
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        for (JsonNode shown : form.at("/data/hands")) {
            ObjectNode row = shown.asObject();
            String name = row.remove("name").asString();
            data.withArrayProperty("hands").add(row);
            if (row.has("vote") && chamber.chance(70)) {
                continue;
            }
            String before = Chamber.text(row, "/vote");
            String vote = chamber.oneOf("APPROVE", "APPROVE", "RETURN", "RETURN", "ABSTAIN");
            row.removeAll().put("vote", vote);
            if (!vote.equals("APPROVE")) {
                JsonNode member = chamber.pick(people.stream()
                        .filter(it -> name.endsWith(" · " + Chamber.text(it, "/displayName")))
                        .toList());
                boolean shared = !vote.equals(before) && !data.has("grounds") && chamber.chance(50);
                (shared ? data : row).put("grounds", attempt.wordsOf(Chamber.text(member, "/username")));
            }
        }
        return Map.of("data", data);
    }

    private static Operation consent() {
        return post("/rounds/{round}/consent")
                .by(Who.CHAIR)
                .where("round", OPEN.and(is("/inSession", "true")))
                .offeredAs("propose-consent");
    }

    private static Operation draft(String command) {
        return post(MINUTES + command).by(Who.DRAFTER).where("minutes", is("/status", "DRAFT"));
    }

    private static Operation editPoint() {
        return draft("/points/{passage}?over={passage/wording/id}")
                .with(it -> Map.of("data", Map.of("title", it.chamber.unique("Punto"), "discussed", it.grounds())));
    }

    private static Operation draftOfSession(String command) {
        return draft(command).where("minutes", is("/status", "DRAFT").and(it -> it.hasNonNull("session")));
    }

    private static Object notice(Attempt attempt) {
        Chamber chamber = attempt.chamber;
        JsonNode form = chamber.client
                .get(attempt.person(), attempt.fill("/forms/convene-session?body={body}"))
                .body();
        if (form instanceof ObjectNode offered && offered.has("schema")) {
            offered.set("data", SessionClient.withRunningVotes(form));
        }
        ObjectNode data = attempt.answers(
                form,
                Map.of(
                        "date",
                        chamber.day(chamber.mistake(15) ? 0 : chamber.between(12, 40)),
                        "time",
                        LocalTime.now(chamber.clock).plusMinutes(20).toString().substring(0, 5),
                        "keepAgenda",
                        chamber.chance(30),
                        "agendaName",
                        chamber.unique("Orden del día")));
        if (chamber.mistake(85)) {
            data.putArray("others")
                    .addObject()
                    .put("title", chamber.unique("Estrategia"))
                    .put("text", "Se propone una estrategia.")
                    .put("heard", false);
        }
        return Map.of("data", data);
    }

    private static Object attendance(Attempt attempt) {
        return Map.of("data", attempt.answers(SESSION + "/attendance", Map.of()));
    }

    private static boolean firstPoint(Attempt attempt) {
        attempt.variable("point", "1");
        return true;
    }

    /** Chooses what was just added to the point. */
    private static boolean chooseLast(Attempt attempt, String variable, String list, String idOrPath) {
        Optional<String> added = attempt.chamber
                .read(attempt.fill(SESSION))
                .path("agenda")
                .valueStream()
                .filter(is("/number", attempt.id("point")))
                .flatMap(it -> it.at(list).valueStream())
                .map(it -> Chamber.text(it, idOrPath))
                .reduce((earlier, later) -> later);
        added.ifPresent(it -> attempt.variable(variable, it.substring(it.lastIndexOf('/') + 1)));
        return added.isPresent();
    }

    private static boolean chooseSigner(Attempt attempt) {
        String signer = attempt.chamber.pick(Who.SIGNER.of(attempt));
        attempt.on(
                "person",
                attempt.chamber.pick(attempt.chamber.all("/people").stream()
                        .filter(is("/username", signer))
                        .toList()));
        return true;
    }
}
