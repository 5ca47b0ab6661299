package org.hito.workflow.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ManualTask;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.council.rule.Vote;
import org.hito.creation.dossier.Dossiers;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.phase.Registrations;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.CompleteTask;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests that the common BPMN constructs which validation accepts in {@link OrdinaryBpmnTest} also run correctly in the
 * application.
 */
@AtDepth(Depth.THOROUGH)
class OrdinaryBpmnIT extends ReleaseTestBase {

    private static final String FIRST = "UserTask_FormulateHypothesis";
    private static final String NEXT = "assess-environment";

    @Autowired
    MyTasks tasks;

    @Autowired
    CompleteTask complete;

    @Autowired
    Dossiers dossiers;

    @Autowired
    Registrations registrations;

    @Autowired
    Models models;

    @Autowired
    JdbcClient jdbc;

    private final ModelChangeBuilder phase = new ModelChangeBuilder("creation/phase-mobilisation");

    @Test
    void linksAndManualTasksArePassedInAFileWithoutListsOfFlows() {
        phase.link(phase.insert(phase.after(FIRST), phase.add(ManualTask.class)), "A", "A");
        Map<String, String> files = new HashMap<>(phase.texts());
        files.replaceAll((name, text) -> text.replaceAll("<bpmn:(incoming|outgoing)>[^>]*>", ""));
        activate(files);
        Stage stage = started();

        assertThat(creation.openSteps(stage)).containsExactly(NEXT);
        assertThat(models.following(
                        models.latestId("phase-mobilisation").orElseThrow(), FIRST, Locale.forLanguageTag("es")))
                .singleElement()
                .asString()
                .contains("Valorar el entorno");
        assertThat(models.xml("phase-mobilisation", Locale.ENGLISH).orElseThrow())
                .contains("intermediateThrowEvent");
        Answer.of(mvc, 200, get("/initiatives/" + stage.initiative()).with(as.visitor(stage.director())));
    }

    @Test
    void aLaterPhaseReadsTheRegistrationAndAnEarlierAnswer() {
        phase.insert(phase.after(FIRST), phase.step("early"));
        ModelChangeBuilder second = new ModelChangeBuilder("creation/phase-strategy");
        second.askIf(
                second.flow("Gateway_Round", "UserTask_DescribeBackground"),
                "scope == 'NATIONAL' and earlyRisk == 'HIGH'",
                "national");
        phase.include(second);
        activate(phase.texts());

        assertThat(forms(inSecondPhase("NATIONAL"))).containsExactly("national");
        assertThat(forms(inSecondPhase("LOCAL"))).containsExactly("describe-background");
    }

    @Test
    void aCalledProcessHasTheCallersTeamAndDossierAndSharesItsAnswers() {
        ModelChangeBuilder called = ModelChangeBuilder.blank("creation/due-diligence");
        called.askIf(called.after("Start"), "outerRisk == 'HIGH'", "inner");
        SequenceFlow after = phase.insert(phase.after(FIRST), phase.step("outer"));
        phase.askIf(phase.insert(after, phase.call("due-diligence")), "innerRisk == 'HIGH'", "extra");
        phase.include(called);
        activate(phase.texts());
        Stage low = started();
        Stage high = started();
        activate(Map.of());

        creation.work(low, it -> it.put("outerRisk", "LOW"));
        assertThat(creation.openSteps(low)).containsExactly(NEXT);

        creation.work(high, it -> it.put("outerRisk", "HIGH"));
        assertThat(forms(high)).containsExactly("inner");
        Answer.of(mvc, 200, get("/initiatives/" + high.initiative()).with(as.visitor(high.director())));
        Answer.of(mvc, 200, get("/tasks/" + creation.open(high).get(0).id()).with(as.visitor(high.director())));
        creation.work(high, it -> it.put("innerRisk", "HIGH"));
        assertThat(forms(high)).containsExactly("extra");
        assertThat(dossier(high)).contains("outer", "inner");
    }

    @Test
    void eachMemberAnswersAndAConditionReadsTheLastRun() {
        UserTask review = phase.memberStep("each");
        review.setCamundaCandidateGroups("professional,secretary");
        ExclusiveGateway gateway = phase.add(ExclusiveGateway.class);
        SequenceFlow onward = phase.insert(phase.insert(phase.after(FIRST), review), gateway);
        phase.otherwise(onward);
        phase.when(phase.connect(gateway, review), "any(eachRisk == 'HIGH')");
        phase.askIf(phase.after("UserTask_AssessEnvironment"), "all(eachTicked)", "extra");
        activate(phase.texts());
        Stage stage = started();
        UUID professional = creation.member(stage, "PROFESSIONAL");
        UUID secretary = creation.member(stage, "SECRETARY");

        answer(stage, secretary, "HIGH", false);
        assertThat(open(stage, secretary)).isEmpty();
        answer(stage, professional, "LOW", false);

        answer(stage, professional, "LOW", true);
        answer(stage, secretary, "LOW", true);
        assertThat(creation.work(stage)).isEqualTo(NEXT);
        assertThat(forms(stage)).containsExactly("extra");
        assertThat(dossier(stage)).containsExactly("formulate-hypothesis", "each", "each", NEXT);
    }

    @Test
    void theDirectorAnswersOnceForAGroupWithoutMembers() {
        UserTask review = phase.memberStep("each");
        review.setCamundaCandidateGroups(
                "nobody-" + UUID.randomUUID().toString().substring(0, 8));
        phase.insert(phase.after(FIRST), review);
        activate(phase.texts());
        Stage stage = started();

        assertThat(forms(stage)).containsExactly("each");
        creation.work(stage);
        assertThat(creation.openSteps(stage)).containsExactly(NEXT);
    }

    private Stage started() {
        Stage stage = creation.registered();
        creation.work(stage);
        return stage;
    }

    private Stage inSecondPhase(String scope) {
        Stage stage = started();
        ObjectNode registration =
                registrations.of(stage.initiative()).orElseThrow().data();
        registrations.correct(stage.initiative(), registration.put("scope", scope), stage.director(), clock.instant());
        creation.work(stage, it -> it.put("earlyRisk", "HIGH"));
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
        return stage;
    }

    private void answer(Stage stage, UUID member, String risk, boolean ticked) {
        List<MyTasks.TaskView> open = open(stage, member);
        assertThat(open).hasSize(1);
        creation.as(member, () -> {
            complete.execute(
                    open.get(0).id(),
                    JsonMapper.shared().createObjectNode().put("eachRisk", risk).put("eachTicked", ticked));
            return member;
        });
    }

    private List<MyTasks.TaskView> open(Stage stage, UUID person) {
        return creation.as(
                person,
                () -> tasks.page(stage.initiative(), MyTasks.Scope.BOTH, null, 50)
                        .items());
    }

    private List<String> forms(Stage stage) {
        return jdbc.sql("SELECT form FROM inbox_task WHERE initiative = ? AND state = 'OPEN'")
                .param(stage.initiative())
                .query(String.class)
                .list();
    }

    private List<String> dossier(Stage stage) {
        return dossiers.of(stage.initiative(), Phase.MOBILISATION).stream()
                .map(it -> it.entry().form())
                .toList();
    }
}
