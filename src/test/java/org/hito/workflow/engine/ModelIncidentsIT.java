package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.hito.workflow.logic.ChangedPhase.NOTES;
import static org.hito.workflow.logic.ChangedPhase.asking;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.multipart;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.hito.council.body.Bodies;
import org.hito.council.body.Seat;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.platform.AfterRequest;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.engine.ModelFailure.Cause;
import org.hito.workflow.engine.ModelIncidents.ModelIncident;
import org.hito.workflow.logic.ChangedPhase;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

@AtDepth(Depth.CI)
class ModelIncidentsIT extends ReleaseTestBase {

    private static final String EXPLANATION = "el modelo del proceso tiene un error";

    @Autowired
    ModelIncidents incidents;

    @Autowired
    Bodies bodies;

    @Autowired
    Processes processes;

    @Test
    void aFailedTaskKeepsItsInputAndIsOneIncidentUntilItIsMigrated() {
        // The application has a bean of this name, which a model must not reach.
        activateUnchecked(
                asking(NOTES).branch("exclusiveGateway", "dataSource != null").files());
        Stage stage = creation.registered();
        creation.work(stage);
        String task = "/tasks/" + creation.open(stage).get(0).id();
        String migration = "/initiatives/" + stage.initiative() + "/migration";

        assertThat(Answer.of(
                        mvc,
                        409,
                        multipart(task)
                                .param("notes", "Junto al río")
                                .with(csrf())
                                .with(as.visitor(stage.director()))))
                .contains(EXPLANATION, "Junto al río");
        assertThat(Answer.of(
                        mvc, 409, post("/api" + task + "/complete").with(as.person(stage.director())), "{\"data\":{}}"))
                .contains("urn:hito:problem:model-failed");

        assertThat(open(stage)).extracting(ModelIncident::cause).containsExactly(Cause.UNKNOWN_VARIABLE);
        assertThat(page("admin"))
                .contains("Paso Ask", "«dataSource»", migration)
                .doesNotContain("Junto al río");
        assertThat(page("auditor")).contains("Paso Ask").doesNotContain(migration);

        var fixed = activate(asking(NOTES).files());
        assertThat(open(stage)).hasSize(1);
        Answer.of(
                mvc,
                200,
                post("/api" + migration).with(as.person(stage.director())),
                "{\"release\":\"%s\",\"grounds\":\"Se corrigió el modelo\",\"skipped\":\"WAIVE\"}"
                        .formatted(fixed.id()));

        assertThat(open(stage)).isEmpty();
        assertThat(Answer.of(mvc, 200, get(task).with(as.visitor(stage.director()))))
                .contains("Junto al río");
        assertThat(creation.work(stage)).isEqualTo("ask");
    }

    @Test
    void aDecidingVoteThatFailsCanBeCastAgainOnceTheNextPhaseIsFixed() {
        activateUnchecked(failingAtStart("phase-strategy"));
        Stage stage = creation.registered();
        creation.completeAllSteps(stage);
        List<UUID> members = bodies.seats(creation.initiative(stage).body()).stream()
                .map(Seat::holder)
                .toList();
        vote(stage, members.get(0), 302);

        assertThat(vote(stage, members.get(1), 409)).contains(EXPLANATION, "Buen expediente");
        assertThat(open(stage))
                .extracting(ModelIncident::cause, ModelIncident::detail)
                .containsExactly(tuple(Cause.NO_FLOW, "Split"));

        activate(Map.of());
        vote(stage, members.get(1), 302);
        assertThat(open(stage)).isEmpty();
        assertThat(creation.openSteps(stage)).isNotEmpty();
    }

    @Test
    void aProcessThatCannotStartIsAnIncidentUntilTheNextRelease() {
        activateUnchecked(failingAtStart("phase-mobilisation"));

        RequestAttributes request = new ServletRequestAttributes(new MockHttpServletRequest());
        RequestContextHolder.setRequestAttributes(request);
        try {
            assertThatThrownBy(creation::registered).isInstanceOf(ModelFailure.class);
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
        AfterRequest.takeWork(request).forEach(Runnable::run);

        assertThat(page("admin")).contains("Inicio del proceso");
        activate(Map.of());
        assertThat(page("admin")).doesNotContain("Inicio del proceso");
    }

    @Test
    void aFailedMessageIsAnIncidentWhileTheProcessWaitsForIt() {
        Stage stage = creation.registered();
        creation.completeAllSteps(stage);
        String item = creation.openRound(stage).item().id().toString();
        String instance = processes.node("council-approval", item).orElseThrow().id();

        incidents.report(
                ModelIncidents.Origin.message(instance, "council.round-closed"),
                ModelFailure.of(new ProcessEngineException("No fifth phase")).orElseThrow());

        assertThat(open(stage)).extracting(ModelIncident::detail).containsExactly("No fifth phase");
        creation.council(stage, Vote.APPROVE);
        assertThat(open(stage)).isEmpty();
    }

    @Test
    void aConcurrentChangeOrALostConnectionIsNoModelError() {
        assertThat(ModelFailure.of(new OptimisticLockingException("changed"))).isEmpty();
        assertThat(ModelFailure.of(new IllegalStateException(new SQLException("lost", "08006"))))
                .isEmpty();
    }

    private static Map<String, String> failingAtStart(String phase) {
        return new ChangedPhase(phase, "ServiceTask_EnterPhase")
                .branch("exclusiveGateway", "round == 8", "round == 9")
                .replace("default='Split_Join'", "")
                .replace(
                        "<bpmn:sequenceFlow id='Split_Join' sourceRef='Split' targetRef='Join'></bpmn:sequenceFlow>",
                        "")
                .files();
    }

    private String vote(Stage stage, UUID member, int status) {
        return Answer.of(
                mvc,
                status,
                post("/rounds/" + creation.openRound(stage).id() + "/ballot")
                        .param("vote", "APPROVE")
                        .param("grounds", "Buen expediente")
                        .with(csrf())
                        .with(as.visitor(member)));
    }

    private List<ModelIncident> open(Stage stage) {
        return incidents.open().stream()
                .filter(it -> stage.initiative().equals(it.initiative()))
                .toList();
    }

    private String page(String user) {
        return Answer.of(mvc, 200, get("/incidents").with(as.visitor(user)));
    }
}
