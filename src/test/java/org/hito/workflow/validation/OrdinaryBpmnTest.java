package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.IntermediateThrowEvent;
import org.camunda.bpm.model.bpmn.instance.ManualTask;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.Task;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.region.RegionModels;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that model validation accepts the BPMN constructs that a process analyst commonly draws, and that a rejection
 * suggests an accepted alternative.
 */
class OrdinaryBpmnTest {

    private static final String STEP = "UserTask_MapCluster";

    private final ModelChangeBuilder phase = new ModelChangeBuilder("creation/phase-strategy");

    @Test
    void aFileNeedsNoListsOfIncomingAndOutgoingFlows() {
        assertThat(faults(phase, it -> it.replaceAll("<bpmn:(incoming|outgoing)>[^>]*>", "")))
                .isEmpty();
    }

    @Test
    void aLinkContinuesThePathAndNeedsItsOtherEnd() {
        phase.link(phase.after(STEP), "A", "A");
        assertThat(faults(phase)).isEmpty();

        phase.link(phase.after("UserTask_DefineVision"), "B", "C");
        assertThat(keys(phase)).containsExactly("link-target");
    }

    @Test
    void aLinkCannotBypassTheMethod() {
        SequenceFlow flow = phase.after(STEP);
        phase.redirect(flow, phase.node("ServiceTask_CompileDossier"));
        phase.link(flow, "A", "A");

        assertThat(keys(phase)).contains("evidence");
    }

    @Test
    void manualTaskWithDataIsAcceptedWithAWarning() {
        ManualTask visit = phase.add(ManualTask.class);
        phase.insert(phase.after(STEP), visit);
        phase.insert(phase.after(STEP), phase.add(IntermediateThrowEvent.class));
        String data = "<bpmn:property id='In' name='__targetRef_placeholder'/><bpmn:dataInputAssociation id='Reads'>"
                + "<bpmn:sourceRef>Map</bpmn:sourceRef><bpmn:targetRef>In</bpmn:targetRef></bpmn:dataInputAssociation>"
                + "</bpmn:manualTask><bpmn:dataObjectReference id='Map' dataObjectRef='Data'/>"
                + "<bpmn:dataObject id='Data'/><bpmn:dataStoreReference id='Archive'/>";

        assertThat(faults(phase, it -> it.replace("</bpmn:manualTask>", data)))
                .extracting(ModelFault::key, ModelFault::blocksUpload)
                .containsExactly(tuple("manual-task", false));
    }

    @Test
    void errorNamesTheElementAsTheModelerDoesAndSuggestsAFix() {
        Task task = phase.add(Task.class);
        task.setName("Visitar\nla zona");
        phase.insert(phase.after(STEP), task);

        assertThat(faults(phase)).singleElement().satisfies(it -> {
            assertThat(it.message(Locale.ENGLISH))
                    .startsWith("Task “Visitar la zona”: ")
                    .contains("Change the type to “User Task”");
            assertThat(it.message(Locale.forLanguageTag("es"))).startsWith("Task «Visitar la zona»: Hito no admite");
        });
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            creation/phase-strategy, UserTask_MapCluster, scope == 'NATIONAL',
            creation/phase-strategy, UserTask_MapCluster, scope == 'GLOBAL', flow-unused
            creation/phase-strategy, UserTask_MapCluster, earlyRisk == 'HIGH',
            creation/phase-strategy, UserTask_MapCluster, lateRisk == 'HIGH', expression
            creation/initiative-lifecycle, CallActivity_Strategy, earlyRisk == 'HIGH',
            creation/initiative-lifecycle, CallActivity_Strategy, lateRisk == 'HIGH', variable-unset
            project/project-stage, UserTask_ScreenProject, scope == 'NATIONAL' and lateTicked,
            """)
    void aConditionReadsTheRegistrationAndEarlierPhases(
            String path, String step, String condition, @Nullable String problem) {
        ModelChangeBuilder first = new ModelChangeBuilder("creation/phase-mobilisation");
        first.insert(first.after("UserTask_ConveneActors"), first.step("early"));
        ModelChangeBuilder third = new ModelChangeBuilder("creation/phase-structuring");
        third.insert(third.after("UserTask_AlignInterests"), third.step("late"));
        ModelChangeBuilder reader = new ModelChangeBuilder(path);
        reader.askIf(reader.after(step), condition, "extra");
        reader.include(first);
        reader.include(third);

        assertThat(keys(reader)).isEqualTo(Stream.ofNullable(problem).toList());
    }

    @Test
    void aCalledProcessSharesItsAnswersWithoutMappings() {
        ModelChangeBuilder called = ModelChangeBuilder.blank("creation/due-diligence");
        called.askIf(called.insert(called.after("Start"), called.step("inner")), "outerTicked", "more");
        CallActivity call = phase.call("due-diligence");
        phase.askIf(phase.insert(phase.insert(phase.after(STEP), phase.step("outer")), call), "innerTicked", "extra");
        phase.include(called);
        assertThat(faults(phase)).isEmpty();

        call.builder().camundaOut("innerTicked", "innerTicked");
        assertThat(keys(phase)).containsExactly("call-mapping");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            all(eachRisk == 'LOW'),
            any(eachTicked and eachAmount > 5) or not all(eachRisk == 'LOW'),
            eachRisk == 'LOW', members-quantifier
            all(eachRisk == 'BAJO'), members-condition
            all(eachRisk > 5), members-condition
            any(eachRisk.class == 'LOW'), members-condition
            any(eachTicked = true), members-condition
            any(round > 1), members-condition
            """)
    void aConditionAsksForAllOrAnyOfTheMembers(String condition, @Nullable String problem) {
        phase.askIf(phase.insert(phase.after(STEP), phase.memberStep("each")), condition, "extra");

        assertThat(keys(phase).stream().filter(it -> problem == null || !it.equals("expression")))
                .isEqualTo(Stream.ofNullable(problem).toList());
    }

    @Test
    void aFixedNumberOfTasksIsRejectedWithTheFix() {
        UserTask task = phase.step("each");
        task.builder().multiInstance().cardinality("3");
        phase.insert(phase.after(STEP), task);

        assertThat(phase.faults())
                .singleElement()
                .asString()
                .contains("warning", "each member", "leave “Loop cardinality”");
    }

    @Test
    void aKeyOfTwoParallelStepsCannotBeRead() {
        List<SequenceFlow> branches = phase.branch(phase.after(STEP), "", ParallelGateway.class, ParallelGateway.class);
        phase.askIf(phase.after("UserTask_DefineVision"), "leftTicked or rightTicked", "extra");
        assertThat(faults(phase)).isEmpty();

        phase.insert(branches.get(1), phase.step("left"));
        assertThat(phase.faults())
                .singleElement()
                .asString()
                .contains("warning", "both answer “leftTicked”", "a different key");
    }

    @ParameterizedTest
    @CsvSource({
        "mobilisation, UserTask_FormulateHypothesis, ServiceTask_CheckMobilisation",
        "strategy, UserTask_DescribeBackground, UserTask_SubmitMilestone",
        "structuring, UserTask_SecureResources, ServiceTask_RequestOpinions",
        "implementation, UserTask_PromoteInitiative, ServiceTask_CheckFoundations"
    })
    void anEarlyEndIsDrawnAsAProposalToClose(String name, String step, String way) {
        ModelChangeBuilder model = new ModelChangeBuilder("creation/phase-" + name);
        ExclusiveGateway gateway = model.add(ExclusiveGateway.class);
        model.otherwise(model.insert(model.insert(model.after(step), model.step("stop")), gateway));
        EndEvent end = model.add(EndEvent.class);
        SequenceFlow stop = model.connect(gateway, end);
        model.when(stop, "stopTicked");
        assertThat(model.faults())
                .singleElement()
                .asString()
                .contains("proposal to close", "“" + model.node(way).getName() + "”");

        model.redirect(stop, model.node(way));
        model.process().removeChildElement(end);
        assertThat(model.faults()).isEmpty();
    }

    @Test
    void aQuestionnaireMovesToAnotherPhaseAsACopy() {
        ModelChangeBuilder first = new ModelChangeBuilder("creation/phase-mobilisation");
        first.remove(first.node("UserTask_BenchmarkExperiences"));
        UserTask moved = phase.step("comparison");
        phase.insert(phase.after(STEP), moved);
        phase.include(first);
        String standard = new String(ShippedModels.files().get("forms/creation/benchmark-experiences.form"), UTF_8);
        phase.files()
                .put(
                        "forms/creation/comparison.form",
                        standard.replace("\"benchmark-experiences\"", "\"comparison\"")
                                .getBytes(UTF_8));
        assertThat(phase.faults()).isEmpty();

        moved.setCamundaFormRef("benchmark-experiences");
        assertThat(phase.faults()).singleElement().asString().contains("copy the form under another id");
    }

    @Test
    void aCheckBeforeTheVoteBelongsInTheLifeCycle() {
        ModelChangeBuilder vote = new ModelChangeBuilder("council/council-approval");
        vote.insert(vote.after("StartEvent_ItemSubmitted"), vote.step("prior"));
        assertThat(vote.faults()).singleElement().asString().contains("between the phase and its approval");

        ModelChangeBuilder life = new ModelChangeBuilder("creation/initiative-lifecycle");
        life.insert(life.after("CallActivity_Mobilisation"), life.step("prior"));
        assertThat(faults(life)).isEmpty();
    }

    @Test
    void skippingAVerdictStepIsAWarningButRunningItInParallelIsNot() {
        ModelChangeBuilder model = new ModelChangeBuilder("creation/phase-mobilisation");
        UserTask assessment = model.node("UserTask_AssessEnvironment");
        ParallelGateway split = model.add(ParallelGateway.class);
        ParallelGateway join = model.add(ParallelGateway.class);
        model.insert(model.after("UserTask_FormulateHypothesis"), split);
        model.insert(model.after(assessment.getId()), join);
        model.insert(model.connect(split, join), model.step("beside"));
        assertThat(faults(model)).isEmpty();

        model = new ModelChangeBuilder("creation/phase-mobilisation");
        model.connect(model.timerOn(model.node(assessment.getId()), true), model.node("UserTask_IdentifyActors"));
        assertThat(faults(model))
                .extracting(ModelFault::key, ModelFault::element, ModelFault::blocksUpload)
                .containsExactly(tuple("verdict-step-skipped", assessment.getId(), false));
    }

    @Test
    void timerThatOpensASideTaskIsAWarning() {
        UserTask side = phase.step("side");
        phase.connect(phase.timerOn(phase.node(STEP), false), side);
        phase.connect(side, phase.add(EndEvent.class));

        assertThat(faults(phase)).singleElement().satisfies(it -> {
            assertThat(it.blocksUpload()).isFalse();
            assertThat(it.message(Locale.ENGLISH)).contains("Once this event", side.getName(), "waits");
        });
    }

    private static List<String> keys(ModelChangeBuilder model) {
        return model.faults().stream().map(ModelFault::key).distinct().toList();
    }

    /** Includes the notices. */
    private static List<ModelFault> faults(ModelChangeBuilder model) {
        return faults(model, it -> it);
    }

    private static List<ModelFault> faults(ModelChangeBuilder model, UnaryOperator<String> edit) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        model.texts().forEach((name, text) -> files.put(name, edit.apply(text).getBytes(UTF_8)));
        return new RegionModels(ShippedModels.files(), files).faults();
    }
}
