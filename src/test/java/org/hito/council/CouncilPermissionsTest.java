package org.hito.council;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.council.advisory.AdviceQuestion;
import org.hito.council.advisory.AskAdvisers;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.initiative.InitiativeStatus;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.AtDepth;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.workflow.engine.Processes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks, for every kind of user and every state of a council vote, that the commands which the REST API lists as
 * allowed (in the field {@code may}) succeed, and that all others are rejected.
 */
@HitoTest
@AtDepth(Depth.CI)
class CouncilPermissionsTest {

    private static final String GROUNDS = "{\"grounds\":\"Por estas razones\"}";

    /** The states under test. Each returns the path and the actions to try. */
    enum State {
        OPEN(test -> test.round(test.council.item())),
        CLAIMED(test -> {
            test.fixture.run(
                    test.member(1),
                    () -> test.councils.claim(test.last(), test.council.seats().get(2), "Su empresa se beneficia"));
            return test.round(test.council.item());
        }),
        VOTED(test -> {
            test.fixture.vote(test.council, 1, Vote.APPROVE);
            return test.round(test.council.item());
        }),
        RECUSED(test -> {
            test.fixture.run(test.council.chair(), () -> test.councils.recuse(test.last(), "Es mi empresa"));
            return test.round(test.council.item());
        }),
        OVER(test -> {
            test.clock.advance(Duration.ofDays(60));
            return test.round(test.council.item());
        }),
        HELD(test -> {
            test.fixture.run(test.council.chair(), () -> test.councils.adjourn(test.last(), "Falta un estudio", null));
            return test.round(test.council.item());
        }),
        ON_AGENDA(test -> {
            test.sessions.convened(test.secretary, test.council.body());
            return test.round(test.council.item());
        }),
        DECIDED(test -> {
            test.decide(test.council.item());
            return test.round(test.council.item());
        }),
        DECIDED_STRATEGIC(test -> test.round(test.strategic())),
        SUPERSEDED(test -> {
            UUID item = test.strategic();
            test.fixture.run(
                    test.council.chair(),
                    () -> test.councils.reopen(test.fixture.last(item).id(), "Cambió la sede"));
            return test.round(item);
        }),
        ON_HOLD(test -> {
            test.fixture.status(test.council.initiative(), InitiativeStatus.ON_HOLD);
            return test.round(test.council.item());
        }),
        REVIEWED_BY_RECUSED(test -> {
            test.fixture.run(test.council.chair(), () -> test.councils.recuse(test.last(), "Es mi empresa"));
            test.decide(test.council.item());
            return test.decision(test.council.item());
        }),
        REVIEWED(test -> {
            test.decide(test.council.item());
            return test.decision(test.council.item());
        }),
        CONSULTED(CouncilPermissionsTest::consultation),
        CONSULTED_ON_HOLD(test -> {
            Matter consultation = test.consultation();
            test.fixture.status(test.council.initiative(), InitiativeStatus.ON_HOLD);
            return consultation;
        });

        private final Function<CouncilPermissionsTest, Matter> made;

        State(Function<CouncilPermissionsTest, Matter> made) {
            this.made = made;
        }
    }

    /**
     * @param path where {@code may} is read
     * @param acts by action name, the requests that try it: one, or one for each part to which it may apply
     */
    record Matter(String path, Map<String, Supplier<List<MockHttpServletRequestBuilder>>> acts) {}

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    SessionClient sessions;

    @Autowired
    Commands commands;

    @Autowired
    CouncilCommands councils;

    @Autowired
    AskAdvisers askAdvisers;

    @Autowired
    Processes processes;

    @Autowired
    MovableClock clock;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private SubmittedMilestone council;
    private UUID secretary;
    private final List<UUID> others = new ArrayList<>();

    @AfterEach
    void release() {
        clock.release();
    }

    @ParameterizedTest
    @EnumSource
    void offeredActionsSucceedAndAllOthersAreRejected(State state) {
        council = fixture.council(5);
        secretary = fixture.secretary(council);
        Matter matter = state.made.apply(this);

        Stream.of(
                        council.members(),
                        others,
                        List.of(
                                council.director(),
                                secretary,
                                council.admin(),
                                fixture.person("auditor", "AUDITOR"),
                                fixture.person("stranger", null)))
                .flatMap(List::stream)
                .forEach(reader -> {
                    RequestPostProcessor by = as.person(reader);
                    List<String> named = may(matter, by);
                    assertThat(matter.acts().keySet()).containsAll(named);
                    matter.acts().forEach((act, tries) -> {
                        Stream<Integer> answers = tries.get().stream().map(it -> tried(by, it));
                        if (named.contains(act)) {
                            assertThat(answers.anyMatch(it -> it < 300))
                                    .as(act + " by " + reader)
                                    .isTrue();
                        } else {
                            assertThat(answers)
                                    .as(act + " by " + reader)
                                    .isNotEmpty()
                                    .isSubsetOf(403, 404, 409);
                        }
                    });
                });
    }

    @Test
    void recusalClaimIsNotOfferedInABodyOfTwo() {
        council = fixture.council(2);

        assertThat(may(round(council.item()), as.person(council.chair())))
                .contains("recusal")
                .doesNotContain("claim");
    }

    private List<String> may(Matter matter, RequestPostProcessor by) {
        MockHttpServletResponse seen = answer(by, get(matter.path()));
        return seen.getStatus() == 404
                ? List.of()
                : JsonPath.read(new String(seen.getContentAsByteArray(), StandardCharsets.UTF_8), "$.may");
    }

    /** Rolls back the request, so that the next one starts from the same state. */
    private int tried(RequestPostProcessor by, MockHttpServletRequestBuilder request) {
        return transaction.execute(status -> {
            status.setRollbackOnly();
            return answer(by, request).getStatus();
        });
    }

    private MockHttpServletResponse answer(RequestPostProcessor by, MockHttpServletRequestBuilder request) {
        try {
            return mvc.perform(request.with(by)).andReturn().getResponse();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private Matter round(UUID item) {
        Round round = fixture.last(item);
        String path = "/api/rounds/" + round.id();
        Map<String, Supplier<List<MockHttpServletRequestBuilder>>> acts = new LinkedHashMap<>();
        acts.put("ballot", () -> List.of(sent(put(path + "/ballot"), "{\"data\":{\"vote\":\"APPROVE\"}}")));
        acts.put("recusal", () -> List.of(sent(post(path + "/recusals"), GROUNDS)));
        acts.put(
                "claim",
                () -> round.roll().stream()
                        .map(seat -> sent(
                                post(path + "/recusals"),
                                "{\"grounds\":\"Su empresa se beneficia\",\"seat\":\"" + seat.seat() + "\"}"))
                        .toList());
        acts.put(
                "rule",
                () -> Stream.concat(
                                round.roll().stream()
                                        .flatMap(seat -> seat.claims().stream())
                                        .map(it -> it.id()),
                                Stream.of(UUID.randomUUID()))
                        .map(it -> sent(
                                post(path + "/recusals/" + it + "/ruling"),
                                "{\"ruling\":\"UPHELD\",\"grounds\":\"He visto los papeles\"}"))
                        .toList());
        for (String plain : List.of("adjourn", "close", "reopen")) {
            acts.put(plain, () -> List.of(sent(post(path + "/" + plain), GROUNDS)));
        }
        acts.put("resume", () -> List.of(post(path + "/resume")));
        acts.put("ask", () -> List.of(sent(post(path + "/questions"), "{\"text\":\"¿Quién paga el estudio?\"}")));
        acts.put(
                "phone",
                () -> round.roll().stream()
                        .map(seat -> sent(
                                post(path + "/phoned-votes"),
                                "{\"vote\":\"APPROVE\",\"seat\":\"" + seat.seat() + "\"}"))
                        .toList());
        acts.put(
                "deadline",
                () -> List.of(sent(
                        post(path + "/deadline"),
                        "{\"date\":\""
                                + clock.instant()
                                        .plus(Duration.ofDays(1))
                                        .toString()
                                        .substring(0, 10) + "\",\"grounds\":\"Hay un festivo\"}")));
        acts.put("propose-consent", () -> List.of(post(path + "/consent")));
        acts.put("object-to-consent", () -> List.of(post(path + "/consent/objection")));
        assertThat(acts.keySet())
                .as("every act on a round is tried")
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                Stream.of("claim", "rule"),
                                commands.all().stream()
                                        .filter(it -> it.subjectType() == RoundContext.class)
                                        .map(it -> it.route().may())
                                        .filter(it -> !it.isEmpty()))
                        .toList());
        return new Matter(path, acts);
    }

    private Matter decision(UUID item) {
        String path = "/api/decisions/" + fixture.last(item).id();
        return new Matter(
                path,
                Map.of(
                        "review",
                        () -> List.of(sent(
                                post(path + "/review"), "{\"grounds\":\"Ver el avance\",\"date\":\"2040-05-02\"}"))));
    }

    private Matter consultation() {
        Community.Council advisers = community.advisers(council.initiative(), 2);
        others.addAll(advisers.members());
        UUID asked = fixture.as(
                council.director(),
                () -> community.inTransaction(() -> {
                    Instant deadline = clock.instant().plus(Duration.ofDays(5));
                    UUID id = askAdvisers
                            .execute(new AdviceQuestion(
                                    advisers.body(),
                                    council.initiative(),
                                    null,
                                    null,
                                    "Plan de acción",
                                    "¿Qué opinan?",
                                    List.of(),
                                    deadline))
                            .orElseThrow();
                    processes.start(
                            "advisory-opinion",
                            id.toString(),
                            Map.of("initiativeId", council.initiative().toString()));
                    return id;
                }));
        List<String> tasks =
                advisers.members().stream().flatMap(it -> tasksOf(it).stream()).toList();
        String path = "/api/opinions/" + asked;
        return new Matter(
                path,
                Map.of(
                        "close", () -> List.of(sent(post(path + "/close"), GROUNDS)),
                        "give",
                                () -> tasks.stream()
                                        .map(
                                                task -> sent(
                                                        post("/api/tasks/" + task + "/complete"),
                                                        "{\"data\":{\"opinion\":\"FAVOURABLE\",\"grounds\":\"Responde a lo que pedimos\"}}"))
                                        .toList()));
    }

    private List<String> tasksOf(UUID person) {
        return JsonPath.read(Answer.of(mvc, 200, get("/api/tasks").with(as.person(person))), "$.items[*].id");
    }

    private static MockHttpServletRequestBuilder sent(MockHttpServletRequestBuilder request, String json) {
        return request.contentType("application/json").content(json);
    }

    private UUID strategic() {
        UUID item = fixture.strategic(council, "Sede de la feria");
        decide(item);
        return item;
    }

    /** Has the members who may vote approve the item. */
    private void decide(UUID item) {
        for (int member = 1; member <= 3; member++) {
            fixture.run(member(member), () -> fixture.cast(fixture.last(item).id(), Vote.APPROVE));
        }
    }

    private UUID member(int index) {
        return council.members().get(index);
    }

    private UUID last() {
        return fixture.last(council).id();
    }
}
