package org.hito.council.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.minutes.MinutesFixture.Council;
import org.hito.council.minutes.approval.ApproveMinutes;
import org.hito.council.minutes.signing.MinutesSignatureRequest;
import org.hito.council.minutes.signing.SignMinutes;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that the commands on minutes which the REST API lists as allowed (in the field {@code may}) succeed, and that
 * all others are rejected.
 */
@HitoTest
class MinutesMayTest {

    private static final Map<String, String> PATHS = Map.of(
            "approve", "/approve",
            "sign", "/signatures",
            "correct", "/corrections",
            "word", "/points/0",
            "share", "/sharing",
            "comment", "/points/0/comments");
    private static final Map<String, String> BODIES = Map.of(
            "approve", "{}",
            "sign", "{\"password\":\"" + MinutesFixture.PASSWORD + "\",\"statement\":\"Firmo.\"}",
            "correct", "{\"text\":\"Son las 15:05.\"}",
            "word", "{\"data\":{\"title\":\"Varios\",\"discussed\":\"Se habló de la feria.\"}}",
            "share", "{\"until\":\"2100-01-31\"}",
            "comment", "{\"text\":\"Falta el plazo.\"}");

    enum State {
        DRAFT,
        APPROVED,
        SIGNED_BY_CHAIR,
        SIGNED
    }

    @Autowired
    MinutesFixture fixture;

    @Autowired
    Community community;

    @Autowired
    Commands commands;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    TransactionTemplate transaction;

    @ParameterizedTest
    @EnumSource
    void offeredActionsSucceedAndAllOthersAreRejected(State state) {
        Council council = fixture.council();
        UUID id = fixture.held(council);
        if (state != State.DRAFT) {
            community.run(council.chair(), () -> commands.run(ApproveMinutes.class, Target.of(id)));
        }
        if (state == State.SIGNED_BY_CHAIR || state == State.SIGNED) {
            community.run(
                    council.chair(),
                    () -> commands.run(
                            SignMinutes.class,
                            Target.of(id),
                            new MinutesSignatureRequest(MinutesFixture.PASSWORD, "Firmo.", null)));
        }
        if (state == State.SIGNED) {
            community.run(
                    council.secretary(),
                    () -> commands.run(
                            SignMinutes.class,
                            Target.of(id),
                            new MinutesSignatureRequest(MinutesFixture.PASSWORD, "Firmo.", null)));
        }
        Map.of(
                        "chair", council.chair(),
                        "secretary", council.secretary(),
                        "member", council.members().get(1),
                        "auditor", community.person("auditor", "AUDITOR"))
                .forEach((role, person) -> acts(role, person, "/api/minutes/" + id));
    }

    private void acts(String role, UUID person, String minutes) {
        List<String> may = JsonPath.read(answer(person, get(minutes)).body(), "$.may");
        PATHS.forEach((act, path) -> transaction.executeWithoutResult(undone -> {
            undone.setRollbackOnly();
            int status = answer(
                            person,
                            post(minutes + path).contentType("application/json").content(BODIES.get(act)))
                    .status();
            assertThat(may.contains(act) ? status / 100 == 2 : List.of(403, 409).contains(status))
                    .as("%s: %s answers %s, may: %s", role, act, status, may)
                    .isTrue();
        }));
    }

    private record Answered(int status, String body) {}

    private Answered answer(UUID person, MockHttpServletRequestBuilder request) {
        try {
            var response =
                    mvc.perform(request.with(as.person(person))).andReturn().getResponse();
            return new Answered(response.getStatus(), response.getContentAsString());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
