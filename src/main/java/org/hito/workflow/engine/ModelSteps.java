package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.Task;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.hito.workflow.engine.Models.Kind;
import org.hito.workflow.engine.Models.Step;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.validation.ConnectedModel;
import org.jspecify.annotations.Nullable;

/** Derives from a BPMN model the steps and paths that are shown to users. */
final class ModelSteps {

    private static final Pattern TABLE_FILE = Pattern.compile("([\\w-]+)\\.dmn\\b");

    private ModelSteps() {}

    /** Named steps in the order of the flow. */
    static List<Step> of(BpmnModelInstance model) {
        List<FlowNode> nodes = FlowOrder.of(model);
        nodes.removeIf(it -> it instanceof Gateway
                || it instanceof SubProcess
                || it.getName() == null
                || ConnectedModel.link(it).isPresent());
        return nodes.stream()
                .map(it -> new Step(
                        it.getId(),
                        it.getName(),
                        kind(it),
                        it instanceof CallActivity call ? call.getCalledElement() : null))
                .toList();
    }

    /**
     * The key of the decision table that a task applies. A task that calls a delegate has no {@code decisionRef}, so its
     * documentation names the table's file, which is named after the key.
     */
    static Optional<String> decisionOf(BusinessRuleTask task) {
        return Optional.ofNullable(task.getCamundaDecisionRef())
                .or(() -> task.getDocumentations().stream()
                        .flatMap(it -> TABLE_FILE.matcher(it.getTextContent()).results())
                        .map(it -> it.group(1))
                        .findFirst());
    }

    static List<String> flowsWalked(BpmnModelInstance model, ProcessNode node) {
        return model.getModelElementsByType(SequenceFlow.class).stream()
                .filter(it -> node.went(it.getSource().getId(), it.getTarget().getId()))
                .filter(it -> !(it.getSource() instanceof ExclusiveGateway gateway) || chosen(gateway, it, node))
                .map(SequenceFlow::getId)
                .toList();
    }

    /** The ids of the named flows that the gateway after a user task chose, in order. */
    static List<String> choices(BpmnModelInstance model, ProcessNode node, String element) {
        if (!(model.getModelElementById(element) instanceof UserTask task)
                || task.getOutgoing().size() != 1
                || !(task.getOutgoing().iterator().next().getTarget() instanceof ExclusiveGateway gateway)) {
            return List.of();
        }
        List<String> order = node.order();
        return IntStream.range(2, order.size())
                .filter(i ->
                        order.get(i - 2).equals(element) && order.get(i - 1).equals(gateway.getId()))
                .mapToObj(i -> gateway.getOutgoing().stream()
                        .filter(it -> it.getTarget().getId().equals(order.get(i)))
                        .toList())
                .filter(flows -> flows.size() == 1 && flows.get(0).getName() != null)
                .map(flows -> flows.get(0).getId())
                .toList();
    }

    /** The history records steps and not flows, so it cannot tell which of two flows to the same step was taken. */
    private static boolean chosen(ExclusiveGateway gateway, SequenceFlow flow, ProcessNode node) {
        List<String> ways =
                gateway.getOutgoing().stream().map(it -> it.getTarget().getId()).toList();
        String target = flow.getTarget().getId();
        return Collections.frequency(ways, target) == 1 && node.chose(gateway.getId(), ways, target);
    }

    /** @param answer the id of the last named flow on the path, or null */
    record NextElement(String element, @Nullable String answer) {}

    static List<NextElement> following(BpmnModelInstance model, String element) {
        return ahead(model, element).stream()
                .filter(it -> !(model.getModelElementById(it.element()) instanceof EndEvent))
                .toList();
    }

    /** Returns the named end events reached through a gateway's answer. Ends that are reached unconditionally are left out. */
    static List<NextElement> ends(BpmnModelInstance model, String element) {
        return ahead(model, element).stream()
                .filter(it -> it.answer() != null
                        && model.getModelElementById(it.element()) instanceof EndEvent end
                        && end.getName() != null)
                .toList();
    }

    private static List<NextElement> ahead(BpmnModelInstance model, String element) {
        List<NextElement> found = new ArrayList<>();
        if (model.getModelElementById(element) instanceof FlowNode node) {
            walk(node, null, new HashSet<>(), found);
        }
        return found;
    }

    private static void walk(FlowNode from, @Nullable String answer, Set<String> seen, List<NextElement> found) {
        for (SequenceFlow flow : from.getOutgoing()) {
            FlowNode to = flow.getTarget();
            String branchAnswer = flow.getName() == null ? answer : flow.getId();
            if (!seen.add(to.getId())) {
                continue;
            }
            if (to instanceof UserTask || to instanceof CallActivity || to instanceof EndEvent) {
                found.add(new NextElement(to.getId(), branchAnswer));
            } else {
                walk(to, branchAnswer, seen, found);
            }
        }
    }

    /** @param element the element to start from, or null for the start event */
    static List<String> defaultPath(BpmnModelInstance model, @Nullable String element) {
        List<FlowNode> nodes = element == null
                ? model.getModelElementsByType(StartEvent.class).stream()
                        .filter(it -> it.getParentElement() instanceof Process
                                && it.getEventDefinitions().isEmpty())
                        .map(FlowNode.class::cast)
                        .toList()
                : model.getModelElementById(element) instanceof FlowNode node ? List.of(node) : List.of();
        Set<FlowNode> walked = new LinkedHashSet<>();
        nodes.forEach(it -> walkDefaultPath(it, walked));
        return walked.stream()
                .filter(UserTask.class::isInstance)
                .map(FlowNode::getId)
                .toList();
    }

    private static void walkDefaultPath(FlowNode from, Set<FlowNode> walked) {
        if (walked.add(from)) {
            SequenceFlow usual = from instanceof ExclusiveGateway gateway ? gateway.getDefault() : null;
            (usual == null ? from.getOutgoing() : List.of(usual))
                    .forEach(it -> walkDefaultPath(it.getTarget(), walked));
        }
    }

    private static Kind kind(FlowNode node) {
        if (node instanceof UserTask) {
            return Kind.TASK;
        }
        if (node instanceof CallActivity) {
            return Kind.CALL;
        }
        return node instanceof Task ? Kind.AUTOMATIC : Kind.EVENT;
    }
}
