package org.hito.workflow.validation;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;

/**
 * Validates the multi-instance activities in a chamber's BPMN model, and the conditions that read the answers of a
 * {@link MemberStep} (a task that every member of a group completes).
 */
final class MemberStepCheck {

    /** The collection of the standard votes and opinions. */
    private static final String SEATS = "seats";

    private final String file;
    private final Vocabulary vocabulary;
    private final Set<String> shippedFiles;
    private final List<ModelFault> faults;

    MemberStepCheck(String file, Vocabulary vocabulary, Set<String> shippedFiles, List<ModelFault> faults) {
        this.file = file;
        this.vocabulary = vocabulary;
        this.shippedFiles = shippedFiles;
        this.faults = faults;
    }

    void check(BpmnModelInstance model, CustomVariables own) {
        model.getModelElementsByType(MultiInstanceLoopCharacteristics.class).forEach(this::loop);
        for (SequenceFlow flow : model.getModelElementsByType(SequenceFlow.class)) {
            for (String name : Expressions.variablesIn(MemberCondition.rewrite(DiagramGraph.condition(flow)))) {
                MemberCondition.of(name).ifPresent(it -> condition(flow, name, it, own));
            }
        }
    }

    private void loop(MultiInstanceLoopCharacteristics loop) {
        Activity step = (Activity) loop.getParentElement();
        String collection = Objects.toString(loop.getCamundaCollection(), "");
        boolean counted = loop.getLoopCardinality() != null;
        if (!counted && (collection.equals(SEATS) || vocabulary.expressions().contains(collection))) {
            return;
        }
        if (!MemberStep.is(step) || loop.isSequential() || loop.getCamundaElementVariable() != null) {
            ModelFault fault = ModelFault.error(file, step.getId(), "members-loop");
            // Earlier releases ran a folder with its own cardinality or collection.
            faults.add(counted || !collection.isEmpty() ? fault.asWarning() : fault);
        } else if (shippedFiles.contains(ModelFiles.formPath(file, step))
                || ModelFiles.formRef(step).startsWith("${")) {
            faults.add(ModelFault.error(file, step.getId(), "members-form"));
        }
    }

    private void condition(SequenceFlow flow, String name, MemberCondition condition, CustomVariables own) {
        Set<Optional<Boolean>> results = own.memberAnswers(name).stream()
                .flatMap(it -> SimulatedVariables.samples(it.answers(), condition.expression()))
                .map(it -> Conditions.evaluate(condition.expression(), it))
                .collect(Collectors.toSet());
        if (!results.equals(Set.of(Optional.of(true), Optional.of(false)))) {
            faults.add(ModelFault.error(file, flow.getId(), "members-condition", MemberCondition.display(name)));
        }
    }
}
