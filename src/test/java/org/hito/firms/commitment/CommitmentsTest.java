package org.hito.firms.commitment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.CommitmentKind;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Checks that the director is asked once whether organisations kept their expired commitments to an initiative. The
 * team can record the results earlier.
 */
@HitoTest
class CommitmentsTest {

    private static final String TASK = "check-commitments";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    ParticipantRegister register;

    @Autowired
    CommitmentChecks checks;

    @Autowired
    MovableClock clock;

    @Autowired
    TransactionTemplate transaction;

    @Test
    void theDirectorGetsOneTaskForAllDueCommitments() {
        Stage stage = fixture.registered();
        commit(stage, CommitmentKind.TIME, CommitmentKind.MONEY);
        checks.startDueChecks();
        assertThat(fixture.openSteps(stage)).doesNotContain(TASK);
        assertThat(standings(stage)).containsOnly("RUNNING");

        clock.advance(Duration.ofDays(40));
        assertThat(standings(stage)).containsOnly("TO_TELL");
        checks.startDueChecks();
        checks.startDueChecks();
        assertThat(fixture.openSteps(stage)).containsOnlyOnce(TASK);

        fixture.workOn(stage, TASK);

        assertThat(standings(stage)).containsExactly("KEPT", "KEPT");
        checks.startDueChecks();
        assertThat(fixture.openSteps(stage)).doesNotContain(TASK);
        assertThat(fixture.auditEvents(stage)).contains("business.commitment-kept");
    }

    @Test
    void recordingAResultEndsTheTaskAndAdvisersCanOnlyReadIt() {
        Stage stage = fixture.registered();
        commit(stage, CommitmentKind.TIME);
        clock.advance(Duration.ofDays(40));
        checks.startDueChecks();
        String all = "/api/initiatives/" + stage.initiative() + "/commitments";
        String path = "/api/commitments/" + JsonPath.read(send(200, stage, get(all), null), "$.items[0].id");

        assertThat(send(422, stage, post(path + "/result"), told("\"words\":\"Algo\"")))
                .contains("\"field\":\"commitments[0].kept\"");
        send(200, stage, post(path + "/result"), told("\"kept\":\"PARTLY\",\"hours\":30"));
        assertThat(fixture.openSteps(stage)).doesNotContain(TASK);
        String right = send(200, stage, post(path + "/result"), told("\"kept\":\"NO\",\"words\":\"Cerró\""));
        assertThat(JsonPath.<String>read(right, "$.standing")).isEqualTo("NOT_KEPT");
        assertThat(JsonPath.<String>read(right, "$.result.words")).isEqualTo("Cerró");

        UUID adviser = fixture.adviser(stage);
        Answer.of(mvc, 200, get(path).with(as.person(adviser)));
        Answer.of(mvc, 403, post(path + "/result").with(as.person(adviser)), told("\"kept\":\"NO\""));
        send(404, fixture.registered(), get(path), null);
        String firm = JsonPath.read(right, "$.by.id");
        assertThat(Answer.of(mvc, 200, get("/actors/" + firm).cookie(as.cookie(stage.director()))))
                .contains("Incumplido", "0/1")
                .as("once")
                .containsOnlyOnce("Ayuda a la iniciativa");
    }

    @Test
    void anAdviserCannotSeeWhoFailedToPay() {
        Stage stage = fixture.registered();
        commit(stage, CommitmentKind.MONEY);
        String initiative = "/initiatives/" + stage.initiative();
        String all = send(200, stage, get("/api" + initiative + "/commitments"), null);
        String path = "/api/commitments/" + JsonPath.read(all, "$.items[0].id");
        send(
                200,
                stage,
                post(path + "/result"),
                told("\"kept\":\"PARTLY\",\"amount\":1000,\"words\":\"Quedó debiendo\""));
        UUID adviser = fixture.adviser(stage);

        Answer.of(mvc, 404, get(path).with(as.person(adviser)));
        String firm = "/actors/" + JsonPath.read(all, "$.items[0].by.id");
        for (String page : List.of(initiative + "/commitments", firm)) {
            assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(stage.director()))))
                    .contains("Quedó debiendo");
            assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(adviser)))).doesNotContain("Quedó debiendo");
        }
        String history = "/api" + initiative + "/history?limit=200";
        assertThat(send(200, stage, get(history), null)).contains("Quedó debiendo");
        assertThat(Answer.of(mvc, 200, get(history).with(as.person(fixture.chair(stage)))))
                .doesNotContain("Quedó debiendo", "Ayuda a la iniciativa");
    }

    @Test
    void aCorrectionShowsThePreviousResultAndLinksToItsEntry() {
        Stage stage = fixture.registered();
        commit(stage, CommitmentKind.TIME);
        String initiative = "/initiatives/" + stage.initiative();
        String id = JsonPath.read(send(200, stage, get("/api" + initiative + "/commitments"), null), "$.items[0].id");
        String path = "/api/commitments/" + id + "/result";
        send(200, stage, post(path), told("\"kept\":\"NO\",\"words\":\"Cerró\""));
        send(200, stage, post(path), told("\"kept\":\"YES\",\"hours\":30"));
        // saving the same values again is not a correction
        send(200, stage, post(path), told("\"kept\":\"YES\",\"hours\":30.0"));

        UUID auditor = fixture.person("auditor", "AUDITOR");
        String clues = "/api/audit/clues?limit=200&from=2000-01-01&to=2199-01-01&clue=REOPENED";
        List<Map<String, Map<String, Object>>> found = JsonPath.read(
                Answer.of(mvc, 200, get(clues).with(as.person(auditor))),
                "$.items[?(@.entry.stream == 'initiative:" + stage.initiative() + "')]");
        assertThat(found).hasSize(1);
        assertThat(found.get(0).get("before")).containsEntry("event", "business.commitment-not-kept");
        assertThat(found.get(0).get("entry").get("event")).isEqualTo("business.commitment-kept");

        String history = initiative + "/history/";
        String corrected = Answer.of(
                mvc, 200, get(history + found.get(0).get("entry").get("seq")).with(as.visitor(auditor)));
        String before = history + found.get(0).get("before").get("seq");
        assertThat(corrected)
                .contains("corrigió qué pasó con un compromiso de", "que sí cumplió", "<del>Incumplido</del>")
                .contains("<del>Cerró</del>", "href=\"" + before + "\"", "#commitment-" + id);
        assertThat(Answer.of(mvc, 200, get(before).with(as.visitor(auditor))))
                .contains("no cumplió su compromiso")
                .doesNotContain("corrigió", "Ver la versión anterior");
        assertThat(Answer.of(mvc, 200, get(initiative + "/commitments").with(as.visitor(auditor))))
                .as("both entries tell what the table has")
                .contains("Cumplido")
                .doesNotContain("En el historial figura");
    }

    @ParameterizedTest
    @CsvSource({"10, PARTLY_KEPT", "20, RUNNING"})
    void aRewordedCommitmentKeepsItsResultUnlessItsTermsChange(BigDecimal hours, String standing) {
        Stage stage = fixture.registered();
        BiConsumer<String, BigDecimal> promise =
                (text, monthly) -> transaction.executeWithoutResult(_ -> register.commitments(
                        stage.initiative(),
                        List.of(new Commitment(
                                "Andina " + stage.initiative(),
                                CommitmentKind.TIME,
                                text,
                                monthly,
                                null,
                                null,
                                "Gerencia",
                                null))));
        promise.accept("Asitir a las mesas", BigDecimal.TEN);
        String all = "/api/initiatives/" + stage.initiative() + "/commitments";
        String id = JsonPath.read(send(200, stage, get(all), null), "$.items[0].id");
        send(200, stage, post("/api/commitments/" + id + "/result"), told("\"kept\":\"PARTLY\",\"hours\":30"));

        promise.accept("Asistir a las mesas", hours);

        assertThat(standings(stage)).containsExactly(standing);
        assertThat(Answer.of(mvc, 200, get(all.substring(4)).with(as.visitor(stage.director()))))
                .contains("Asistir a las mesas")
                .doesNotContain("En el historial figura");
    }

    /** Adds a commitment of each kind, each by its own organisation and due in a month. */
    private void commit(Stage stage, CommitmentKind... kinds) {
        LocalDate until = LocalDate.ofInstant(clock.instant(), TestClock.ZONE).plusDays(30);
        transaction.executeWithoutResult(status -> register.commitments(
                stage.initiative(),
                List.of(kinds).stream()
                        .map(it -> new Commitment(
                                it + " " + UUID.randomUUID(),
                                it,
                                "Ayuda a la iniciativa",
                                it == CommitmentKind.TIME ? BigDecimal.TEN : null,
                                it == CommitmentKind.MONEY ? BigDecimal.valueOf(1_000_000) : null,
                                it == CommitmentKind.MONEY ? "COP" : null,
                                "Gerencia",
                                until))
                        .toList()));
    }

    private static String told(String row) {
        return "{\"data\":{\"commitments\":[{" + row + "}]}}";
    }

    private List<String> standings(Stage stage) {
        return JsonPath.read(
                send(200, stage, get("/api/initiatives/" + stage.initiative() + "/commitments"), null),
                "$.items[*].standing");
    }

    private String send(int status, Stage stage, MockHttpServletRequestBuilder request, String json) {
        return Answer.of(mvc, status, request.with(as.person(stage.director())), json);
    }
}
