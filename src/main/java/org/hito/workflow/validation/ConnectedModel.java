package org.hito.workflow.validation;

import java.io.ByteArrayInputStream;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.IntermediateThrowEvent;
import org.camunda.bpm.model.bpmn.instance.LinkEventDefinition;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.xml.instance.DomElement;

/**
 * Rebuilds the links between the nodes of a parsed BPMN model as Camunda reads them, so that {@link FlowNode#getOutgoing}
 * and {@link FlowNode#getIncoming} are reliable. Camunda uses only the source and target of each flow, and leads a flow into
 * a link event straight to its catch event.
 */
public final class ConnectedModel {

    private ConnectedModel() {}

    public static BpmnModelInstance read(byte[] content) {
        return connect(Bpmn.readModelFromStream(new ByteArrayInputStream(content)));
    }

    /** Changes the model in place. It loses the link events that throw, so it is no longer fit to be drawn. */
    public static BpmnModelInstance connect(BpmnModelInstance model) {
        List<SequenceFlow> flows = model.getModelElementsByType(SequenceFlow.class).stream()
                .filter(it -> it.getId() != null)
                .toList();
        for (IntermediateThrowEvent event : List.copyOf(model.getModelElementsByType(IntermediateThrowEvent.class))) {
            List<IntermediateCatchEvent> targets = linkTargets(event);
            if (targets.size() == 1 && ending("sourceRef", event, flows).isEmpty()) {
                ending("targetRef", event, flows)
                        .forEach(it -> it.getDomElement()
                                .setAttribute("targetRef", targets.get(0).getId()));
                event.getParentElement().removeChildElement(event);
            }
        }
        for (FlowNode node : model.getModelElementsByType(FlowNode.class)) {
            list(node, "incoming", node.getIncoming(), ending("targetRef", node, flows));
            list(node, "outgoing", node.getOutgoing(), ending("sourceRef", node, flows));
        }
        model.getModelElementsByType(ExclusiveGateway.class).forEach(ConnectedModel::setDefault);
        return model;
    }

    /** As {@link ModelParse} does for the engine. */
    private static void setDefault(ExclusiveGateway gateway) {
        List<SequenceFlow> plain = gateway.getOutgoing().stream()
                .filter(it -> it.getConditionExpression() == null)
                .toList();
        if (gateway.getAttributeValue("default") == null
                && plain.size() == 1
                && gateway.getOutgoing().size() > 1) {
            gateway.setDefault(plain.get(0));
        }
    }

    /** Whether connecting has changed more than the lists of flows. */
    public static boolean hasLinks(BpmnModelInstance model) {
        return !model.getModelElementsByType(LinkEventDefinition.class).isEmpty();
    }

    /** The name of a link event's link. Empty for any other element. */
    public static Optional<String> link(FlowNode node) {
        return node.getChildElementsByType(LinkEventDefinition.class).stream()
                .findFirst()
                .map(it -> Objects.toString(it.getName(), ""));
    }

    /** The catch events with the same link name, in the same process or subprocess. */
    static List<IntermediateCatchEvent> linkTargets(FlowNode event) {
        return event.getParentElement().getChildElementsByType(IntermediateCatchEvent.class).stream()
                .filter(it -> link(it).isPresent() && link(it).equals(link(event)))
                .toList();
    }

    static List<SequenceFlow> ending(String end, FlowNode node, Collection<SequenceFlow> flows) {
        return flows.stream()
                .filter(it -> Objects.equals(node.getId(), it.getAttributeValue(end)))
                .toList();
    }

    private static void list(FlowNode node, String tag, Collection<SequenceFlow> listed, List<SequenceFlow> flows) {
        List<DomElement> written = node.getDomElement().getChildElements().stream()
                .filter(it -> it.getLocalName().equals(tag))
                .toList();
        if (!written.stream()
                .map(DomElement::getTextContent)
                .sorted()
                .toList()
                .equals(flows.stream().map(SequenceFlow::getId).sorted().toList())) {
            written.forEach(node.getDomElement()::removeChild);
            flows.forEach(listed::add);
        }
    }
}
