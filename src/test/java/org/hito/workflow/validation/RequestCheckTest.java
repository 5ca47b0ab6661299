package org.hito.workflow.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.testing.RequestModelBuilder;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestCheckTest {

    private final ModelChangeBuilder request = ModelChangeBuilder.blank("requests/trip");

    @BeforeEach
    void draw() {
        request.process().setCamundaCandidateStarterGroups("professional,secretary");
        request.form(request.node("Start"), "ask");
    }

    @Test
    void aRequestReadsItsStartFormAndTheVoteAndCanBeSentBack() {
        ExclusiveGateway limit = request.add(ExclusiveGateway.class);
        request.otherwise(request.insert(request.after("Start"), limit));
        CallActivity vote = request.call("request-vote");
        request.when(request.connect(limit, vote), "askAmount > 5000000");
        ExclusiveGateway approved = request.add(ExclusiveGateway.class);
        request.connect(vote, approved);
        request.when(request.connect(approved, request.add(EndEvent.class)), "councilApproved");
        UserTask again = request.step("ask");
        again.setCamundaCandidateGroups("requester");
        request.otherwise(request.connect(approved, again));
        request.connect(again, limit);
        ServiceTask reminder = request.service("${remindDelegate}");
        request.connect(request.timerOn(again, false), reminder);
        request.connect(reminder, request.add(EndEvent.class));

        assertThat(new RegionModels(ShippedModels.files(), request.files()).faults())
                .as("only a notice, because the amount is optional")
                .extracting(ModelFault::key)
                .containsExactly("bypass-empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chair", "director,requester"})
    void onlyTeamRolesAndGroupsStartARequest(String starters) {
        request.process().setCamundaCandidateStarterGroups(starters);

        assertThat(errors()).containsExactly("request-starters");
    }

    @Test
    void aRequestNeedsAStartFormAndNamedOutcomes() {
        request.node("Start").removeAttributeNs(BpmnModelConstants.CAMUNDA_NS, "formRef");
        request.node("End").setName(" ");
        request.connect(request.node("Start"), request.add(EndEvent.class));

        assertThat(errors()).containsExactlyInAnyOrder("request-form", "request-outcome");
    }

    @Test
    void aRequestUsesNoneOfTheStandardSteps() {
        request.insert(request.after("Start"), request.service("${compileDossierDelegate}"));
        request.insert(request.after("Start"), request.call("council-approval"));

        assertThat(errors()).contains("request-standard-step", "request-call");
    }

    @Test
    void theResultOfAVoteCannotBeReadBeforeIt() {
        request.when(request.after("Start"), "councilApproved");

        assertThat(errors()).containsExactly("variable-unset");
    }

    @Test
    void aVoteHasAQuestionAndNoMappingAndIsNeverCancelled() {
        CallActivity vote = request.call("request-vote");
        request.insert(request.after("Start"), vote);
        vote.builder().name("").camundaIn("a", "b");
        request.connect(request.timerOn(vote, true), request.node("End"));

        assertThat(errors()).containsExactlyInAnyOrder("vote-question", "vote-mapping", "vote-interrupted");
    }

    @Test
    void parallelBranchesCannotHaveDifferentOutcomes() {
        ParallelGateway split = request.add(ParallelGateway.class);
        request.insert(request.after("Start"), split);
        request.insert(request.connect(split, request.add(EndEvent.class)), request.step("review"));

        assertThat(errors()).containsOnly("request-outcomes");
    }

    @Test
    void parallelReviewsMayShareAnOutcomeOrTerminateTheRequest() {
        RequestModelBuilder drawn = new RequestModelBuilder("buy")
                .parallel("Split")
                .review("Legal", "secretary")
                .review("Boss", "director")
                .end("Yes1")
                .end("Yes2")
                .terminate("No")
                .flows("Start > Split", "Split > Legal", "Split > Boss", "Legal? > No", "Boss? > No")
                .flows("Legal? > Yes1 : legal == 'APPROVE'", "Boss? > Yes2 : boss == 'APPROVE'");

        assertThat(new RegionModels(ShippedModels.files(), drawn.files()).faults())
                .isEmpty();
    }

    @Test
    void differentFromMustNameAnotherStep() {
        RequestModelBuilder drawn = new RequestModelBuilder("buy")
                .task("Sign", "director", RequestModelBuilder.AMOUNT)
                .property("Sign", "differentFrom", "Nothing")
                .end("Yes")
                .flows("Start > Sign", "Sign > Yes");

        assertThat(new RegionModels(ShippedModels.files(), drawn.files()).faults())
                .extracting(ModelFault::key)
                .containsExactly("different-from");
    }

    @Test
    void aPhaseCannotBeTerminated() {
        ModelChangeBuilder phase = new ModelChangeBuilder("creation/phase-strategy");
        phase.node("EndEvent_PhaseSubmitted")
                .addChildElement(phase.process().getModelInstance().newInstance(TerminateEventDefinition.class));

        assertThat(phase.faults()).extracting(ModelFault::key).contains("terminate");
    }

    @Test
    void onlyARequestMayCallTheRequestVoteOrHaveStarterGroups() {
        ModelChangeBuilder phase = new ModelChangeBuilder("creation/phase-strategy");
        phase.insert(phase.after("UserTask_MapCluster"), phase.call("request-vote"));
        phase.process().setCamundaCandidateStarterGroups("director");

        assertThat(phase.faults())
                .extracting(ModelFault::key)
                .containsExactlyInAnyOrder("vote-outside-request", "not-a-request");
    }

    @Test
    void listOfStandardProcessesMatchesTheShippedModels() {
        assertThat(ShippedModels.files().keySet())
                .filteredOn(it -> it.endsWith(".bpmn"))
                .map(ModelFiles::id)
                .containsExactlyInAnyOrderElementsOf(TaskAssignment.STANDARD);
    }

    private List<String> errors() {
        return request.faults().stream()
                .filter(it -> !it.warning())
                .map(ModelFault::key)
                .toList();
    }

    @Test
    void aMistypedKeyIsNamedAndTheOwnAnswersAreListedFirst() {
        request.when(request.after("Start"), "askAmout > 5");

        assertThat(request.faults())
                .anySatisfy(it -> assertThat(it.message(Locale.ENGLISH))
                        .contains("No form or step has “askAmout”", "variables: askAmount"));
    }

    @Test
    void uploadThatRemovesAStepRemovesItsEnglishText() {
        ModelChangeBuilder replacement = ModelChangeBuilder.blank("requests/trip");
        UserTask review = request.step("review");
        Map<String, byte[]> own = request.files();
        String english = "i18n/models_en.properties";
        own.put(english, TranslationFile.format(Map.of("trip.End", "End", "trip." + review.getId(), "Review")));

        Map<String, byte[]> changed = RegionTranslations.afterReplacing(own, replacement.files());

        assertThat(TranslationFile.parse(changed.get(english))).containsOnlyKeys("trip.End");
    }
}
