package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.platform.MovableClock;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that the commands on a council session which the REST API lists as allowed (in the field {@code may}) succeed,
 * and that all others are rejected.
 */
@HitoTest
@AtDepth(Depth.CI)
class SessionMayTest {

    private static final String GROUNDS = "{\"data\":{\"grounds\":\"Con razones\"}}";
    private static final Map<String, String> OF_SESSION = Map.of(
            "attendance",
                    "{\"data\":{\"seats\":[{\"mode\":\"IN_PERSON\"},{\"mode\":\"IN_PERSON\"},{\"mode\":\"IN_PERSON\"}]}}",
            "items", "{\"title\":\"Nueva sede\",\"text\":\"Se pide decidirla\"}",
            "move", "{\"date\":\"2036-05-06\"}",
            "cancel", GROUNDS,
            "remarks", "{\"text\":\"Que conste\"}",
            "close", "{}");
    private static final Map<String, String> OF_POINT = Map.of(
            "open",
            "{}",
            "leave-out",
            GROUNDS,
            "show-of-hands",
            hands("APPROVE", "APPROVE", "APPROVE"),
            "unanimous-hands",
            "{}",
            "count",
            "{}",
            "objections",
            GROUNDS);
    /** The actions whose name in {@code may} differs from the last path segment. */
    private static final Map<String, String> NAMES =
            Map.of("items", "add", "remarks", "remark", "show-of-hands", "hands", "objections", "object");

    enum State {
        CONVENED,
        DUE,
        BETWEEN_POINTS,
        ONE_HAND_SHOWN,
        ALL_HANDS_SHOWN,
        INITIATIVE_ON_HOLD,
        CLOSED,
        CANCELLED
    }

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    TransactionTemplate transaction;

    @ParameterizedTest
    @EnumSource
    void actionsListedInMaySucceedAndAllOthersAreRejected(State state) {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = inState(state, council, secretary);
        Map<String, UUID> people = new LinkedHashMap<>();
        people.put("chair", council.chair());
        people.put("secretary", secretary);
        people.put("member", council.members().get(1));
        people.put("auditor", fixture.person("auditor", "AUDITOR"));
        people.put("director", council.director());
        people.forEach((role, person) -> {
            String token = client.token(person);
            List<String> may = role.equals("director") ? List.of() : JsonPath.read(read(token, session), "$.may");
            OF_SESSION.forEach((act, body) -> holds(role, token, may, act, session + "/" + act, body));
            List<String> here =
                    role.equals("director") ? List.of() : JsonPath.read(read(token, session), "$.agenda[0].may");
            OF_POINT.forEach((act, body) -> holds(role, token, here, act, session + "/items/1/" + act, body));
        });
    }

    private void holds(String role, String token, List<String> may, String act, String path, String body) {
        boolean named = may.contains(NAMES.getOrDefault(act, act));
        transaction.executeWithoutResult(undone -> {
            undone.setRollbackOnly();
            int status = status(token, path, body);
            assertThat(named ? status == 200 : List.of(403, 404, 409).contains(status))
                    .as("%s: %s answers %s, may: %s", role, act, status, may)
                    .isTrue();
        });
    }

    private int status(String token, String path, String body) {
        try {
            return mvc.perform(post(path)
                            .header("Authorization", "Bearer " + token)
                            .contentType("application/json")
                            .content(body))
                    .andReturn()
                    .getResponse()
                    .getStatus();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private String read(String token, String session) {
        return client.read(token, get(session));
    }

    private String inState(State state, SubmittedMilestone council, UUID secretary) {
        var data = client.filled(secretary, council.body());
        data.putArray("others").addObject().put("title", "Sede de la feria").put("text", "Se pide decidirlo");
        String session = client.convened(secretary, data);
        if (state == State.CONVENED) {
            return session;
        }
        if (state == State.CANCELLED) {
            client.ok(secretary, post(session + "/cancel"), GROUNDS);
            return session;
        }
        clock.moveTo(client.planned(session, secretary));
        if (state == State.DUE) {
            return session;
        }
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        if (state == State.CLOSED) {
            client.ok(secretary, post(session + "/close"), "{}");
        }
        if (state == State.ONE_HAND_SHOWN || state == State.ALL_HANDS_SHOWN) {
            client.ok(secretary, post(session + "/items/1/open"), null);
            client.ok(
                    secretary,
                    post(session + "/items/1/show-of-hands"),
                    state == State.ALL_HANDS_SHOWN
                            ? hands("APPROVE", "APPROVE", "APPROVE")
                            : hands(null, "APPROVE", null));
        }
        if (state == State.INITIATIVE_ON_HOLD) {
            fixture.status(council.initiative(), org.hito.initiative.InitiativeStatus.ON_HOLD);
        }
        return session;
    }

    private static String hands(String... votes) {
        return "{\"data\":{\"hands\":["
                + String.join(
                        ",",
                        java.util.Arrays.stream(votes)
                                .map(it -> it == null ? "{}" : "{\"vote\":\"" + it + "\"}")
                                .toList())
                + "]}}";
    }
}
