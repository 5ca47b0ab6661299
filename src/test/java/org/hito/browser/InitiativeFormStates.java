package org.hito.browser;

import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.TestClock;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;

/** Brings initiatives into the states in which forms open that an ordinary journey does not meet. */
record InitiativeFormStates(
        CreationFixture fixture,
        MockMvc mvc,
        As as,
        JdbcTemplate jdbc,
        RuntimeService runtime,
        ManagementService management) {

    /** Leaves the tasks open. */
    void prepare() {
        returnAfterALapse(fixture.registered());
        consultAnAdviser(fixture.registered());
        Stage stage = fixture.registered();
        submitThePublicPage(stage);
        addABackingThatEndsSoon(stage);
    }

    /** Opens {@code answer-lapse}. */
    private void returnAfterALapse(Stage stage) {
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE_WITH_CONDITIONS);
        String condition = jdbc.queryForObject(
                "SELECT c.id::text FROM council_condition c JOIN council_item i ON i.id = c.item WHERE i.initiative = ?",
                String.class,
                stage.initiative());
        String process = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(condition)
                .singleResult()
                .getId();
        management.executeJob(management
                .createJobQuery()
                .processInstanceId(process)
                .activityId("BoundaryEvent_DueDatePassed")
                .singleResult()
                .getId());
        fixture.council(stage, Vote.RETURN);
    }

    /** Opens {@code give-opinion}. */
    private void consultAnAdviser(Stage stage) {
        fixture.adviser(stage);
        for (int milestone = 1; milestone <= 2; milestone++) {
            fixture.completeAllSteps(stage);
            fixture.council(stage, Vote.APPROVE);
        }
        fixture.workUntil(stage, "plan-actions");
        fixture.work(stage);
    }

    /** Opens {@code approve-publication}. */
    private void submitThePublicPage(Stage stage) {
        send(201, stage, "/publications", """
                {"data":{"about":"Talleres de moda","next":"Una feria","join":"Escríbanos",
                "contact":"taller@ejemplo.org","figures":[]}}
                """);
        send(200, stage, "/publications/1/submit", "{}");
    }

    /** Opens {@code prepare-coming-end}. */
    private void addABackingThatEndsSoon(Stage stage) {
        String backing = "{\"kind\":\"PLAN\",\"name\":\"Plan regional\",\"ends\":\"%s\"}";
        send(201, stage, "/continuity", backing.formatted(TestClock.today().plusMonths(6)));
    }

    private void send(int status, Stage stage, String path, String body) {
        Answer.of(
                mvc,
                status,
                post("/api/initiatives/" + stage.initiative() + path).with(as.person(stage.director())),
                body);
    }
}
