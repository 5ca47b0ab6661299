package org.hito.workflow.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.camunda.bpm.model.bpmn.instance.ManualTask;

/** Warns about model constructs that are allowed, but whose effect the author may not expect. */
final class SideEffectCheck {

    private SideEffectCheck() {}

    static List<ModelFault> of(String file, FlowIndex index) {
        List<ModelFault> notices = new ArrayList<>();
        for (FlowIndex.Node node : index.nodes()) {
            if (node.element() instanceof ManualTask) {
                notices.add(ModelFault.notice(file, node.id(), "manual-task"));
            }
            index.sideTasks(node).stream()
                    .findFirst()
                    .ifPresent(it -> notices.add(
                            ModelFault.notice(file, node.id(), "side-task", ElementName.label(it.element()))));
        }
        for (String form : StepResults.ALL.verdicts().getOrDefault(ModelFiles.id(file), List.of())) {
            Predicate<FlowIndex.Node> asks = it -> index.behaviour(it.id()).equals(form);
            if (index.reachedWithout(asks, it -> !MethodCheck.isAgain(it.condition()))
                    .contains(MethodCheck.SUBMISSION)) {
                String step = index.nodes().stream()
                        .filter(asks)
                        .map(FlowIndex.Node::id)
                        .findFirst()
                        .orElse("");
                notices.add(ModelFault.notice(file, step, "verdict-step-skipped", form));
            }
        }
        return notices;
    }
}
