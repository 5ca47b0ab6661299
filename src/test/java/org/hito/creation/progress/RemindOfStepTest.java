package org.hito.creation.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.Statements;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;

/** The director reminds the colleague who has a step. */
@HitoTest
class RemindOfStepTest {

    private static final String FIRST = "formulate-hypothesis";
    private static final String SECOND = "assess-environment";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    private Api api;
    private Stage stage;
    private StepsClient team;
    private UUID director;
    private UUID colleague;

    @BeforeEach
    void assignTheSecondStep() {
        api = new Api(mvc, as);
        stage = creation.registered();
        team = new StepsClient(api, stage);
        director = stage.director();
        colleague = creation.member(stage, "PROFESSIONAL");
        assign(SECOND, colleague);
    }

    @Test
    void theColleagueIsRemindedOnceADayForEachStep() {
        remind(204, director, SECOND);

        assertThat(reminders(colleague)).isEqualTo(1);
        assertThat(api.page(colleague, "/inbox")).contains("le recuerda el paso «Valorar el entorno»");
        assertThat(reminders(director)).isZero();
        assertThat(api.page(director, team.home() + "/history")).contains("le recordó a");
        assertThat(remind(409, director, SECOND).path("detail").asString())
                .startsWith("Hoy ya se envió un recordatorio");

        assign(FIRST, colleague);
        remind(204, director, FIRST);
        clock.moveTo(calendar.startOf(calendar.today().plusDays(1)));
        remind(204, director, SECOND);
        assertThat(reminders(colleague))
                .as("a reminder replaces the earlier one of its step")
                .isEqualTo(2);

        creation.work(stage);
        assertThat(reminders(colleague)).as("and ends with its step").isEqualTo(1);
    }

    @Test
    void onlyTheDirectorHasTheButtonAndMayUseIt() {
        String action = team.home() + "/steps/" + SECOND + "/remind";
        assertThat(api.page(director, team.home())).contains(action).containsOnlyOnce("/remind\"");
        assertThat(api.page(colleague, team.home())).doesNotContain("/remind\"");
        remind(403, colleague, SECOND);
        remind(404, creation.chair(stage), SECOND);
        remind(404, creation.registered().director(), SECOND);
        remind(404, director, "no-such-step");
        assertThat(reminders(colleague)).isZero();

        Answer.of(mvc, 302, MockMvcRequestBuilders.post(action).with(as.visitor(director)));
        assertThat(reminders(colleague)).isEqualTo(1);
        assertThat(api.page(director, team.home())).as("until tomorrow").doesNotContain(action);
    }

    @Test
    void aStepThatWaitsForNoColleagueIsRefused() {
        remind(409, director, FIRST);
        assign(FIRST, director);
        remind(409, director, FIRST);
        assertThat(api.page(director, team.home())).doesNotContain(FIRST + "/remind");

        creation.work(stage);
        creation.work(stage);
        remind(409, director, SECOND);
        assertThat(api.page(director, team.home())).doesNotContain("/remind\"");
    }

    @Test
    void nobodyIsRemindedDuringAHold() {
        api.call(200, director, "POST /api" + team.home() + "/hold", Map.of("grounds", "Falta el presupuesto"));

        remind(409, director, SECOND);
        assertThat(api.page(director, team.home())).doesNotContain("/remind\"");
    }

    @Test
    void theColleagueWhoTookTheTaskIsRemindedInsteadOfItsOwner() {
        assign(FIRST, director);
        api.call(
                200,
                colleague,
                "POST /api/tasks/" + creation.open(stage).getFirst().id() + "/claim",
                null);

        remind(204, director, FIRST);

        assertThat(reminders(colleague)).isEqualTo(1);
        assertThat(reminders(director)).isZero();
    }

    @Test
    void theTimelineAndThePhaseNameTheColleagueWhoTookTheTask() {
        assign(FIRST, director);
        assertThat(namedForTheFirstStep()).containsExactly(name(director), team.username(director));

        api.call(
                200,
                colleague,
                "POST /api/tasks/" + creation.open(stage).getFirst().id() + "/claim",
                null);

        assertThat(name(colleague)).isNotEqualTo(name(director));
        assertThat(namedForTheFirstStep()).containsExactly(name(colleague), team.username(colleague));
    }

    @Test
    void thePageReadsTheRemindersOfAllStepsOnce() throws Exception {
        assign(FIRST, colleague);
        remind(204, director, SECOND);

        assertThat(Statements.of(() -> assertThat(api.page(director, team.home()))
                        .contains(FIRST + "/remind")
                        .doesNotContain(SECOND + "/remind")))
                .filteredOn(it -> it.sql().contains("jsonb_each_text(audit_readable"))
                .hasSize(1);
    }

    private List<String> namedForTheFirstStep() {
        JsonNode timeline = api.get(
                director, "/api/portfolio?q=" + creation.initiative(stage).reference());
        return List.of(
                timeline.at("/items/0/waitingFor/0/who/0").asString(),
                team.phase(Phase.MOBILISATION).at("/steps/0/responsible").asString());
    }

    private String name(UUID person) {
        return api.get(person, "/api/me").path("displayName").asString();
    }

    private void assign(String step, UUID person) {
        team.assign(204, director, step, person, calendar.today().plusDays(5));
    }

    private JsonNode remind(int status, UUID user, String step) {
        return api.call(status, user, "POST " + team.path(step) + "/remind", null);
    }

    private long reminders(UUID user) {
        return api.get(user, "/api/notices")
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().equals("task.step-reminded"))
                .filter(it -> it.path("initiative")
                        .asString()
                        .equals(stage.initiative().toString()))
                .count();
    }
}
