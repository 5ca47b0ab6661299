package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.find;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.json;
import static org.hito.journey.recording.Chamber.today;

import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Leaves the promoter council with sessions in every state, minutes and a secret vote. */
record CouncilScenario(Chamber chamber) {

    void play() throws Exception {
        sessions();
        minutes();
        secretVote();
    }

    /** One convened, one with an item to open, one with an item before the council, and one to close. */
    private void sessions() {
        session("Para la próxima sesión");
        begun(session("Por abrir"));
        String voting = begun(session("En votación"));
        chamber.post("secretary", voting + "/items/1/open", "{}", 200);
        ballot("chair", chamber.get("chair", voting).at("/agenda/0/round").asString(), "{vote: 'APPROVE'}");
        leaveOut(begun(session("Dejado fuera")));
    }

    /** A draft, and signed minutes. Signing also writes a checkpoint of the audit log. */
    private void minutes() throws Exception {
        minutesOf("Del acta en borrador");
        String signed = minutesOf("Del acta firmada");
        chamber.post("chair", signed + "/approve", "{}", 200);
        for (String person : List.of("secretary", "chair")) {
            String signature = "{password: 'hito-demo', statement: 'Leí el acta y dice lo que pasó.'}";
            chamber.post(person, signed + "/signatures", signature, 200);
        }
        JsonNode minutes = chamber.get("chair", signed);
        ObjectNode issued = chamber.issued().putObject("minutes");
        List.of("id", "digest", "checkpoint", "signatures").forEach(key -> issued.set(key, minutes.path(key)));
        byte[] pdf = chamber.client().bytes("chair", signed + "/pdf");
        issued.put(
                "pdfSha256",
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(pdf)));
    }

    /** Two of seven have voted in secret. */
    private void secretVote() {
        JsonNode bodies = chamber.get("secretary", "/api/bodies?limit=100").path("items");
        String body = "/api/bodies/" + id(find(bodies, "/kind", "PROMOTER_COUNCIL"));
        ObjectNode rule = (ObjectNode) chamber.get("admin", body + "/rules").at("/items/0/settings");
        rule.put("secretBallot", true).put("choicesInWriting", true);
        chamber.post("admin", body + "/rules", "{from: '%s', settings: %s}".formatted(today(), rule), 201);
        String choice =
                """
                {data: {title: 'Sede de la feria', text: 'Se pide elegir la sede.', about: 'OTHER', places: 1,
                        options: [{name: 'Plaza Mayor'}, {name: 'Rionegro'}],
                        by: 'MOST_VOTES', tie: 'NOBODY', way: 'WRITING', ballot: 'SECRET'}}
                """;
        String round = chamber.post("secretary", body + "/choices", choice, 201)
                .path("round")
                .asString();
        List.of("chair", "council1").forEach(person -> ballot(person, round, "{option: '2'}"));
    }

    private void ballot(String person, String round, String answers) {
        chamber.client()
                .put(person, "/api/rounds/" + round + "/ballot", Map.of("data", json(answers)))
                .must(200);
    }

    /** Returns the path of a new session with this one item. */
    private String session(String item) {
        JsonNode form = chamber.get("secretary", "/api/forms/convene-session");
        ObjectNode data = (ObjectNode) form.path("data");
        data.remove("items");
        for (String key : List.of("body", "secretary")) {
            data.set(key, find(form.at("/schema/components"), "/key", key).at("/values/0/value"));
        }
        data.setAll(json(
                """
                {minutes: 90, mode: 'MIXED', place: 'Sala 3', time: '09:00', notice: 'Por correo',
                 others: [{title: '%s', text: 'Se pide al consejo decidirlo'}]}
                """
                        .formatted(item)));
        return "/api/sessions/" + id(chamber.post("secretary", "/api/sessions", "{data: " + data + "}", 201));
    }

    private String begun(String session) {
        String seats = String.join(",", Collections.nCopies(7, "{mode: 'IN_PERSON'}"));
        chamber.post("secretary", session + "/attendance", "{data: {seats: [" + seats + "]}}", 200);
        return session;
    }

    private void leaveOut(String session) {
        String reason = "{grounds: 'Falta el estudio de costos', then: 'ANOTHER_SESSION'}";
        chamber.post("secretary", session + "/items/1/leave-out", reason, 200);
    }

    /** Returns the path of the draft minutes of a session that has ended. */
    private String minutesOf(String item) {
        String session = begun(session(item));
        leaveOut(session);
        chamber.post("secretary", session + "/close", "{}", 200);
        JsonNode minutes = chamber.get("secretary", "/api/minutes?limit=100").path("items");
        return "/api/minutes/" + id(find(minutes, "/session", session.substring(session.lastIndexOf('/') + 1)));
    }
}
