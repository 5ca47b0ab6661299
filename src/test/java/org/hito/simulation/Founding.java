package org.hito.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.simulation.Chamber.ADMIN;
import static org.hito.simulation.Chamber.text;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;

/** Sets up an empty installation: the chamber's people, its council, and a first initiative. */
final class Founding {

    private static final Map<String, List<String>> STAFF = new TreeMap<>(Map.of(
            "DIRECTOR", List.of("dora", "diego"),
            "PROFESSIONAL", List.of("paula", "pablo"),
            "SECRETARY", List.of("sara", "simon")));
    private static final List<String> OUTSIDERS =
            List.of("carmen", "camilo", "clara", "cesar", "celia", "oscar", "olga", "omar");

    private final Chamber chamber;

    Founding(Chamber chamber) {
        this.chamber = chamber;
    }

    void run() {
        STAFF.forEach((role, people) -> people.forEach(it -> addPerson(it, List.of(role))));
        OUTSIDERS.forEach(it -> addPerson(it, List.of()));
        String body = "/bodies/"
                + text(
                        must("POST /bodies", "/bodies", Map.of("kind", "PROMOTER_COUNCIL", "name", "Consejo Promotor")),
                        "/id");
        int seats = chamber.between(3, 5);
        for (int i = 0; i < seats; i++) {
            must(
                    "POST /bodies/{}/seats",
                    body + "/seats",
                    Map.of(
                            "institution",
                            "Entidad " + i,
                            "position",
                            i == 0 ? "CHAIR" : "MEMBER",
                            "sector",
                            i % 2 == 0 ? "PUBLIC" : "PRIVATE"));
        }
        for (JsonNode seat : chamber.read(body).path("seats")) {
            String holder =
                    OUTSIDERS.get(Integer.parseInt(text(seat, "/institution").substring("Entidad ".length())));
            must(
                    "PUT /bodies/{}/seats/{}/holder",
                    body + "/seats/" + text(seat, "/seat") + "/holder",
                    Map.of("person", holder));
        }
        must(
                "PUT /community/{}",
                "/community/MACRO_AMOUNT",
                Map.of(
                        "value",
                        chamber.oneOf("15000000", "30000000", "900000000"),
                        "grounds",
                        "Política de la cámara"));
    }

    private void addPerson(String username, List<String> roles) {
        must(
                "POST /people",
                "/people",
                Map.of(
                        "username",
                        username,
                        "displayName",
                        StringUtils.capitalize(username) + " Prueba",
                        "roles",
                        roles));
    }

    private JsonNode must(String route, String path, Object input) {
        Reply reply = chamber.client.write(new Call(ADMIN, route, path, input, "set-up", null));
        assertThat(reply.succeeded()).as(reply.summary()).isTrue();
        return reply.body();
    }
}
