package org.hito.modelling.migration;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ConditionExpression;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.TimeDuration;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.hito.testing.ChangedProcess;

/**
 * A test helper that changes the sequence flows of a BPMN process, for migration tests. The result has no diagram
 * layout.
 */
final class Rewiring {

    private final Map<String, String> files;
    private final String file;
    private final BpmnModelInstance model;
    private final Process process;

    Rewiring(ChangedProcess base) {
        files = new TreeMap<>(base.files());
        file = files.keySet().stream()
                .filter(it -> it.endsWith(".bpmn"))
                .findFirst()
                .orElseThrow();
        String xml = files.get(file).replaceAll("(?s)<(bpmndi:BPMNDiagram|bpmn:laneSet).*</\\1>", "");
        model = Bpmn.readModelFromStream(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
        process = model.getModelElementsByType(Process.class).iterator().next();
    }

    Rewiring remove(String id) {
        FlowNode node = node(id);
        SequenceFlow out = node.getOutgoing().iterator().next();
        List.copyOf(node.getIncoming()).forEach(it -> redirect(it, out.getTarget()));
        process.removeChildElement(out);
        process.removeChildElement(node);
        return this;
    }

    Rewiring onlyIf(String id, String condition) {
        ExclusiveGateway gateway = before(node(id), ExclusiveGateway.class);
        when(gateway.getOutgoing().iterator().next(), condition);
        gateway.setDefault(connect(gateway, node(id).getSucceedingNodes().singleResult()));
        return this;
    }

    /** After the step, a gateway leads back to an earlier one. */
    Rewiring sendBack(String id, String condition, String to) {
        ExclusiveGateway gateway = before(node(id).getSucceedingNodes().singleResult(), ExclusiveGateway.class);
        gateway.setDefault(gateway.getOutgoing().iterator().next());
        when(connect(gateway, node(to)), condition);
        return this;
    }

    /** The step that follows this one is only done in its place, when a timer interrupts it. */
    Rewiring escalateToNext(String id) {
        FlowNode next = node(id).getSucceedingNodes().singleResult();
        redirect(
                node(id).getOutgoing().iterator().next(),
                next.getSucceedingNodes().singleResult());
        TimeDuration duration = model.newInstance(TimeDuration.class);
        duration.setTextContent("P400D");
        TimerEventDefinition timer = model.newInstance(TimerEventDefinition.class);
        timer.setTimeDuration(duration);
        BoundaryEvent event = add(BoundaryEvent.class, "Timeout");
        event.getEventDefinitions().add(timer);
        event.setAttachedTo((Activity) node(id));
        connect(event, next);
        return this;
    }

    Rewiring moveOnto(String id, String flowId) {
        SequenceFlow out = node(id).getOutgoing().iterator().next();
        SequenceFlow flow = model.getModelElementById(flowId);
        List.copyOf(node(id).getIncoming()).forEach(it -> redirect(it, out.getTarget()));
        redirect(out, flow.getTarget());
        redirect(flow, node(id));
        return this;
    }

    Rewiring swapWithNext(String id) {
        SequenceFlow between = node(id).getOutgoing().iterator().next();
        FlowNode next = between.getTarget();
        SequenceFlow out = next.getOutgoing().iterator().next();
        List.copyOf(node(id).getIncoming()).forEach(it -> redirect(it, next));
        redirect(between, out.getTarget());
        redirect(out, node(id));
        return this;
    }

    /** Lets a step run beside the one that follows it. */
    Rewiring parallelWithNext(String id) {
        FlowNode next = node(id).getSucceedingNodes().singleResult();
        Gateway join = before(next.getSucceedingNodes().singleResult(), ParallelGateway.class);
        redirect(node(id).getOutgoing().iterator().next(), join);
        connect(before(node(id), ParallelGateway.class), next);
        return this;
    }

    Rewiring voteBefore(String id) {
        before(node(id), CallActivity.class).setCalledElement("council-approval");
        return this;
    }

    Map<String, String> files() {
        files.put(file, Bpmn.convertToString(model));
        return files;
    }

    private <T extends FlowNode> T before(FlowNode node, Class<T> type) {
        T added = add(type, "Before_" + node.getId());
        List.copyOf(node.getIncoming()).forEach(it -> redirect(it, added));
        connect(added, node);
        return added;
    }

    private void when(SequenceFlow flow, String condition) {
        ConditionExpression expression = model.newInstance(ConditionExpression.class);
        expression.setTextContent(condition);
        flow.setConditionExpression(expression);
    }

    private SequenceFlow connect(FlowNode from, FlowNode to) {
        SequenceFlow flow = add(SequenceFlow.class, from.getId() + "_" + to.getId());
        flow.setSource(from);
        flow.setTarget(to);
        from.getOutgoing().add(flow);
        to.getIncoming().add(flow);
        return flow;
    }

    private static void redirect(SequenceFlow flow, FlowNode to) {
        flow.getTarget().getIncoming().remove(flow);
        flow.getDomElement().setAttribute("targetRef", to.getId());
        to.getIncoming().add(flow);
    }

    private <T extends FlowElement> T add(Class<T> type, String id) {
        T element = model.newInstance(type, id);
        process.addChildElement(element);
        return element;
    }

    private FlowNode node(String id) {
        return model.getModelElementById(id);
    }
}
