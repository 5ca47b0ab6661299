package org.hito.modelling.editor;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.hito.workflow.validation.RequestModel;
import org.springframework.util.xml.DomUtils;
import org.w3c.dom.Element;

/** The nodes and flows of a process, with their English texts. It changes the model but not its drawing. */
final class ProcessGraph {

    private final ModelXml model;
    private final String prefix;
    private final Map<String, String> english;

    /** @param english the English texts of the process by their keys */
    ProcessGraph(ModelXml model, Map<String, String> english) {
        this.model = model;
        this.prefix = ModelXml.id(model.first("process")) + ".";
        this.english = new HashMap<>(english);
    }

    ModelXml model() {
        return model;
    }

    Map<String, String> english() {
        return english;
    }

    Element node(String id) {
        return model.where("*", "id", id).stream().findFirst().orElseThrow(UnreadableFile::new);
    }

    Element source(Element flow) {
        return node(flow.getAttribute("sourceRef"));
    }

    Element target(Element flow) {
        return node(flow.getAttribute("targetRef"));
    }

    List<Element> outgoing(Element node) {
        return model.where("sequenceFlow", "sourceRef", ModelXml.id(node));
    }

    List<Element> incoming(Element node) {
        return model.where("sequenceFlow", "targetRef", ModelXml.id(node));
    }

    List<Element> boundaryEvents(Element task) {
        return model.where("boundaryEvent", "attachedToRef", ModelXml.id(task));
    }

    static boolean is(Element element, String type) {
        return element.getLocalName().equals(type);
    }

    static boolean repeats(Element task) {
        return !ModelXml.below(task, "multiInstanceLoopCharacteristics").isEmpty();
    }

    /** The condition of a flow, without what {@link SentBackRequests} adds to it after every change. */
    static String condition(Element flow) {
        String whole = wholeCondition(flow);
        return flow.getAttribute("sourceRef").startsWith(RequestModel.SKIP_ID)
                ? RequestModel.UNLESS_SENT_BACK.matcher(whole).replaceAll("")
                : whole;
    }

    /** Without the surrounding {@code ${}}; empty if the flow has none. */
    static String wholeCondition(Element flow) {
        return ModelXml.text(flow, "conditionExpression").replaceFirst("(?s)^[$#]\\{(.*)}$", "$1");
    }

    BilingualText name(Element element) {
        return new BilingualText(element.getAttribute("name"), english.getOrDefault(prefix + ModelXml.id(element), ""));
    }

    Element name(Element element, BilingualText name) {
        element.setAttribute("name", name.spanish());
        english.put(prefix + ModelXml.id(element), name.english());
        return element;
    }

    /** A new element after its sibling. Its id gets a number if it is taken. */
    Element add(String type, String id, Element sibling) {
        Element element = model.create(sibling.getNamespaceURI(), type);
        element.setAttribute("id", model.freeId(id));
        return (Element) sibling.getParentNode().insertBefore(element, sibling.getNextSibling());
    }

    /** A new user task that is not yet connected. */
    Element addTask(
            String id, Element sibling, BilingualText name, BilingualText instructions, String form, String who) {
        Element task = name(add("userTask", id, sibling), name);
        useForm(task, form);
        AssigneeOptions.assign(task, who);
        model.append(task, "documentation").setTextContent(instructions.spanish());
        english.put(prefix + ModelXml.id(task) + ".documentation", instructions.english());
        return task;
    }

    static void useForm(Element node, String form) {
        node.setAttributeNS(ModelXml.CAMUNDA, "camunda:formRef", form);
        node.setAttributeNS(ModelXml.CAMUNDA, "camunda:formRefBinding", "deployment");
    }

    /** @param days working days, or 0 for no due date of its own */
    static void setDueDays(Element task, int days) {
        task.removeAttributeNS(ModelXml.CAMUNDA, "dueDate");
        if (days > 0) {
            task.setAttributeNS(ModelXml.CAMUNDA, "camunda:dueDate", "P" + days + "D");
        }
    }

    Element connect(Element source, Element target) {
        Element flow = add("sequenceFlow", "Flow_To" + ModelXml.id(target).replaceFirst("^[^_]*_", ""), source);
        reconnect(flow, source, target);
        return flow;
    }

    /** Adds the flow that a gateway takes if no condition is met. */
    Element connectOtherwise(Element gateway, Element target) {
        Element flow = connect(gateway, target);
        gateway.setAttribute("default", ModelXml.id(flow));
        return flow;
    }

    void reconnect(Element flow, Element source, Element target) {
        unlist(flow);
        flow.setAttribute("sourceRef", ModelXml.id(source));
        flow.setAttribute("targetRef", ModelXml.id(target));
        list(source, "outgoing", flow);
        list(target, "incoming", flow);
    }

    Element setCondition(Element flow, String condition, BilingualText label) {
        clearCondition(flow);
        Element expression = model.append(name(flow, label), "conditionExpression");
        expression.setAttributeNS(
                XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI,
                "xsi:type",
                expression.getTagName().replace("conditionExpression", "tFormalExpression"));
        expression.setTextContent("${" + condition + "}");
        return flow;
    }

    void clearCondition(Element flow) {
        flow.removeAttribute("name");
        ModelXml.below(flow, "conditionExpression").forEach(flow::removeChild);
    }

    /** Removes an element with its drawing and with everything that refers to it, except flows. */
    void remove(Element element) {
        String id = ModelXml.id(element);
        unlist(element);
        model.all("association").stream()
                .filter(it -> it.getAttribute("sourceRef").equals(id)
                        || it.getAttribute("targetRef").equals(id))
                .forEach(this::remove);
        model.where("*", "bpmnElement", id).forEach(ModelXml::detach);
        ModelXml.detach(element);
    }

    /** Removes a flow from the lists of its nodes, or a node from its lanes. */
    void unlist(Element element) {
        Stream.of("incoming", "outgoing", "flowNodeRef")
                .flatMap(it -> model.all(it).stream())
                .filter(it -> it.getTextContent().strip().equals(ModelXml.id(element)))
                .forEach(ModelXml::detach);
    }

    /** The schema fixes the order of a node's children. */
    private void list(Element node, String direction, Element flow) {
        Set<String> earlier = new HashSet<>(List.of("documentation", "extensionElements", "incoming", direction));
        Element next = DomUtils.getChildElements(node).stream()
                .filter(it -> !earlier.contains(it.getLocalName()))
                .findFirst()
                .orElse(null);
        node.insertBefore(model.create(node.getNamespaceURI(), direction), next).setTextContent(ModelXml.id(flow));
    }
}
