package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.today;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Leaves the promoter council with sessions in every state, minutes, a secret vote and an election. */
record CouncilScenario(Chamber chamber, Council council) {

    CouncilScenario(Chamber chamber) {
        this(chamber, new Council(chamber));
    }

    void play() throws Exception {
        sessions();
        minutes();
        secretVote();
        electionOfTheChair();
    }

    /** One convened, one with an item to open, one with an item before the council, and one to close. */
    private void sessions() {
        session("Para la próxima sesión");
        council.begin(session("Por abrir"));
        String voting = council.begin(session("En votación"));
        chamber.post("secretary", voting + "/items/1/open", "{}", 200);
        council.ballot(
                "chair", chamber.get("chair", voting).at("/agenda/0/round").asString(), "{vote: 'APPROVE'}");
        leaveOut(council.begin(session("Dejado fuera")));
    }

    /** A draft, and signed minutes. Signing also writes a checkpoint of the audit log. */
    private void minutes() throws Exception {
        minutesOf("Del acta en borrador");
        chamber.issued().set("minutes", council.sign(minutesOf("Del acta firmada")));
    }

    /** Two of seven have voted in secret. */
    private void secretVote() {
        String body = council.path();
        ObjectNode rule = (ObjectNode) chamber.get("admin", body + "/rules").at("/items/0/settings");
        rule.put("secretBallot", true).put("choicesInWriting", true);
        chamber.post("admin", body + "/rules", "{from: '%s', settings: %s}".formatted(today(), rule), 201);
        String choice = """
                {data: {title: 'Sede de la feria', text: 'Se pide elegir la sede.', about: 'OTHER', places: 1,
                        options: [{name: 'Plaza Mayor'}, {name: 'Rionegro'}],
                        by: 'MOST_VOTES', tie: 'NOBODY', way: 'WRITING', ballot: 'SECRET'}}
                """;
        String round = chamber.post("secretary", body + "/choices", choice, 201)
                .path("round")
                .asString();
        chamber.name("secretVote", round);
        List.of("chair", "council1").forEach(person -> council.ballot(person, round, "{option: '2'}"));
    }

    /** Two members stand, and one has voted for the second. */
    private void electionOfTheChair() {
        JsonNode seats = chamber.get("secretary", council.path()).path("seats");
        String election = """
                {data: {title: 'Presidencia del consejo', text: 'Se pide elegir quién preside.', about: 'CHAIR',
                        candidates: [%s, %s], from: '%s', by: 'MOST_VOTES', tie: 'NOBODY', way: 'WRITING'}}
                """.formatted(seats.at("/1/seat"), seats.at("/2/seat"), today().plusDays(60));
        JsonNode asked = chamber.post("secretary", council.path() + "/choices", election, 201);
        council.ballot(
                "council5", chamber.name("openElection", asked.path("round").asString()), "{option: '2'}");
    }

    /** Returns the path of a new session with this one item. */
    private String session(String item) {
        return council.convene("{others: [{title: '%s', text: 'Se pide al consejo decidirlo'}]}".formatted(item));
    }

    private void leaveOut(String session) {
        String reason = "{grounds: 'Falta el estudio de costos', then: 'ANOTHER_SESSION'}";
        chamber.post("secretary", session + "/items/1/leave-out", reason, 200);
    }

    /** Returns the path of the draft minutes of a session that has ended. */
    private String minutesOf(String item) {
        String session = council.begin(session(item));
        leaveOut(session);
        return council.close(session);
    }
}
