package org.hito.workflow.step;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.FlowOrder;

/** Lists the steps of one model in the order of its flow. Tasks that share a form are one step, as they are in a dossier. */
final class StepOutline {

    private final BpmnModelInstance model;
    private final List<FlowNode> order = new ArrayList<>();

    StepOutline(BpmnModelInstance model) {
        this.model = model;
        List<FlowNode> nodes = FlowOrder.of(model);
        nodes.stream()
                .filter(it -> !(it.getParentElement() instanceof SubProcess))
                .forEach(it -> addWithContent(it, nodes));
    }

    private void addWithContent(FlowNode node, List<FlowNode> nodes) {
        order.add(node);
        nodes.stream().filter(it -> node.equals(it.getParentElement())).forEach(it -> addWithContent(it, nodes));
    }

    /**
     * @param isReview tests a form
     * @param called returns the steps of a process by its key
     */
    List<ModelStep> steps(
            String process, String definition, Predicate<String> isReview, Function<String, List<ModelStep>> called) {
        Map<String, ModelStep> steps = new LinkedHashMap<>();
        for (FlowNode node : order) {
            String form = form(node);
            if (node instanceof UserTask task && !form.isEmpty()) {
                boolean required = !FirstRound.canFinishWithout(model, it -> form.equals(form(it)));
                boolean personal = task.getLoopCharacteristics() != null || isReview.test(form);
                steps.putIfAbsent(
                        form,
                        new ModelStep(process, definition, node.getId(), form, required, personal, formsBefore(node)));
            } else if (node instanceof CallActivity call) {
                called.apply(call.getCalledElement()).forEach(it -> steps.putIfAbsent(it.form(), calledBy(call, it)));
            }
        }
        return List.copyOf(steps.values());
    }

    private ModelStep calledBy(CallActivity call, ModelStep step) {
        Set<String> after = formsBefore(call);
        after.addAll(step.after());
        boolean required = step.required() && !FirstRound.canFinishWithout(model, call::equals);
        return new ModelStep(
                step.process(), step.definition(), step.element(), step.form(), required, step.personal(), after);
    }

    private Set<String> formsBefore(FlowNode node) {
        Set<FlowNode> leading = new HashSet<>(Set.of(node));
        Set<String> forms = new HashSet<>();
        for (int i = order.indexOf(node) - 1; i >= 0; i--) {
            FlowNode earlier = order.get(i);
            if (successors(earlier).anyMatch(leading::contains)) {
                leading.add(earlier);
                forms.add(form(earlier));
            }
        }
        forms.remove("");
        return forms;
    }

    private static Stream<FlowNode> successors(FlowNode node) {
        FlowNode left =
                node instanceof EndEvent && node.getParentElement() instanceof SubProcess parent ? parent : node;
        return Stream.concat(
                left.getOutgoing().stream().map(SequenceFlow::getTarget),
                node.getChildElementsByType(StartEvent.class).stream());
    }

    /** Empty unless the element is a user task with a fixed form. */
    private static String form(FlowNode node) {
        String form = node instanceof UserTask task
                ? Objects.toString(task.getCamundaFormRef(), "").strip()
                : "";
        return form.startsWith("${") ? "" : form;
    }
}
