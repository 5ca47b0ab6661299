package org.hito.journey.recording;

import static org.hito.journey.recording.Chamber.find;
import static org.hito.journey.recording.Chamber.id;
import static org.hito.journey.recording.Chamber.json;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The work of the promoter council. Sessions and minutes are named by their paths in the API. */
record Council(Chamber chamber) {

    String path() {
        JsonNode bodies = chamber.get("secretary", "/api/bodies?limit=100").path("items");
        return "/api/bodies/" + id(find(bodies, "/communityCouncil", "true"));
    }

    /** @param agenda the answers for {@code items} and {@code others} */
    String convene(String agenda) {
        JsonNode form = chamber.get("secretary", "/api/forms/convene-session");
        ObjectNode data = (ObjectNode) form.path("data");
        data.remove("items");
        for (String key : List.of("body", "secretary")) {
            data.set(key, find(form.at("/schema/components"), "/key", key).at("/values/0/value"));
        }
        data.setAll(json("{minutes: 90, mode: 'MIXED', place: 'Sala 3', time: '09:00', notice: 'Por correo'}"));
        data.setAll(json(agenda));
        return "/api/sessions/" + id(chamber.post("secretary", "/api/sessions", "{data: " + data + "}", 201));
    }

    /** All seven members attend in person. */
    String begin(String session) {
        return begin(session, Collections.nCopies(7, "IN_PERSON"));
    }

    String begin(String session, List<String> modes) {
        List<String> seats = modes.stream().map("{mode: '%s'}"::formatted).toList();
        chamber.post("secretary", session + "/attendance", "{data: {seats: " + seats + "}}", 200);
        return session;
    }

    void ballot(String person, String round, String answers) {
        chamber.client()
                .put(person, "/api/rounds/" + round + "/ballot", Map.of("data", json(answers)))
                .must(200);
    }

    /** Returns the session's draft minutes. */
    String close(String session) {
        String id = id(chamber.post("secretary", session + "/close", "{}", 200));
        JsonNode minutes = chamber.get("secretary", "/api/minutes?limit=100").path("items");
        return "/api/minutes/" + id(find(minutes, "/session", id));
    }

    /** Returns the signatures and hashes that must never change. */
    ObjectNode sign(String minutes) throws IOException, InterruptedException, NoSuchAlgorithmException {
        chamber.post("chair", minutes + "/approve", "{}", 200);
        for (String person : List.of("secretary", "chair")) {
            String signature = "{password: 'hito-demo', statement: 'Leí el acta y dice lo que pasó.'}";
            chamber.post(person, minutes + "/signatures", signature, 200);
        }
        ObjectNode signed = (ObjectNode) chamber.get("chair", minutes);
        byte[] pdf = chamber.client().bytes("chair", minutes + "/pdf");
        return signed.retain("id", "digest", "checkpoint", "signatures")
                .put(
                        "pdfSha256",
                        HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(pdf)));
    }
}
