package org.hito.modelling.editor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.hito.workflow.region.WaitRules;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/** Inserts a user task into the only outgoing flow of another. A conditional task goes between two exclusive gateways. */
final class StepInsertion {

    /**
     * @param who candidate groups, or {@link Performers#PERSON} followed by a username
     * @param lane the name of the lane to add if no lane has tasks of these people
     * @param dueDays working days, or 0 for no due date of its own
     */
    record Step(
            Wording name,
            Wording instructions,
            String form,
            String who,
            Wording lane,
            int dueDays,
            @Nullable Condition condition) {}

    record Condition(String expression, Wording question, Wording answer) {}

    private final ModelXml model;
    private final Element previous;
    private final Element onward;
    private final Map<String, String> english = new HashMap<>();

    StepInsertion(ModelXml model, String after) {
        this.model = model;
        this.previous = model.where("userTask", "id", after).get(0);
        this.onward = model.where("sequenceFlow", "sourceRef", after).get(0);
    }

    /** The tasks that a step can follow. */
    static List<Element> predecessors(ModelXml model) {
        return model.all("userTask").stream()
                .filter(it -> model.where("sequenceFlow", "sourceRef", ModelXml.id(it))
                                .size()
                        == 1)
                .filter(it -> WaitRules.allowsStepAfter(it.getAttributeNS(ModelXml.CAMUNDA, "formRef")))
                .toList();
    }

    /** Changes the model, and returns the English texts of the new elements by their keys within the process. */
    Map<String, String> insert(Step step) {
        StepLayout layout = new StepLayout(new DiagramCanvas(model), previous, onward, step.condition() != null);
        Optional<Element> previousLane = laneOf(previous);
        Optional<Element> lane = previousLane.map(it -> laneFor(step).orElseGet(() -> addLane(step, it, layout)));
        String name = Identifiers.pascalCase(step.name().spanish());
        Element task = task(name, step);
        lane.ifPresent(it -> assign(it, task));
        ModelXml.below(previous, "outgoing").forEach(previous::removeChild);
        Condition condition = step.condition();
        if (condition == null) {
            layout.drawTask(task, lane, flow(previous, task));
            leave(task, onward);
            return english;
        }
        Element split = named(element("exclusiveGateway", "Gateway_Needs" + name), condition.question());
        Element join = element("exclusiveGateway", "Gateway_After" + name);
        previousLane.ifPresent(it -> assign(it, split, join));
        StepLayout.Branch branch = new StepLayout.Branch(
                split, join, flow(previous, split), flow(split, task), flow(task, join), flow(split, join));
        Element expression = model.append(named(branch.taken(), condition.answer()), "conditionExpression");
        expression.setAttributeNS(
                XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI,
                "xsi:type",
                expression.getTagName().replace("conditionExpression", "tFormalExpression"));
        expression.setTextContent("${" + condition.expression() + "}");
        split.setAttribute("default", ModelXml.id(branch.skipped()));
        layout.drawBranch(task, lane, branch, previousLane);
        leave(join, onward);
        return english;
    }

    private Element task(String name, Step step) {
        Element task = named(element("userTask", "UserTask_" + name), step.name());
        task.setAttributeNS(ModelXml.CAMUNDA, "camunda:formRef", step.form());
        task.setAttributeNS(ModelXml.CAMUNDA, "camunda:formRefBinding", "deployment");
        Performers.assign(task, step.who());
        if (step.dueDays() > 0) {
            task.setAttributeNS(ModelXml.CAMUNDA, "camunda:dueDate", "P" + step.dueDays() + "D");
        }
        model.append(task, "documentation").setTextContent(step.instructions().spanish());
        english.put(ModelXml.id(task) + ".documentation", step.instructions().english());
        return task;
    }

    private Element element(String type, String id) {
        Element element = model.create(previous.getNamespaceURI(), type);
        element.setAttribute("id", model.freeId(id));
        return (Element) previous.getParentNode().insertBefore(element, previous.getNextSibling());
    }

    private Element named(Element element, Wording name) {
        element.setAttribute("name", name.spanish());
        english.put(ModelXml.id(element), name.english());
        return element;
    }

    private Element flow(Element source, Element target) {
        Element flow = element("sequenceFlow", ModelXml.id(target).replaceFirst("^[^_]*_", "Flow_To"));
        flow.setAttribute("targetRef", ModelXml.id(target));
        model.append(target, "incoming").setTextContent(ModelXml.id(flow));
        leave(source, flow);
        return flow;
    }

    /** The schema requires {@code outgoing} to come before the loop characteristics. */
    private void leave(Element source, Element flow) {
        flow.setAttribute("sourceRef", ModelXml.id(source));
        Element loop = ModelXml.below(source, "multiInstanceLoopCharacteristics").stream()
                .findFirst()
                .orElse(null);
        source.insertBefore(model.create(source.getNamespaceURI(), "outgoing"), loop)
                .setTextContent(ModelXml.id(flow));
    }

    /** The innermost lane that lists the node. */
    private Optional<Element> laneOf(Element node) {
        return model.all("flowNodeRef").stream()
                .filter(it -> it.getTextContent().strip().equals(ModelXml.id(node)))
                .map(it -> (Element) it.getParentNode())
                .reduce((outer, inner) -> inner);
    }

    private Optional<Element> laneFor(Step step) {
        return Stream.concat(
                        model.all("userTask").stream()
                                .filter(it -> Performers.of(it).equals(step.who()))
                                .flatMap(it -> laneOf(it).stream()),
                        model.where("lane", "name", step.lane().spanish()).stream())
                .findFirst();
    }

    private Element addLane(Step step, Element above, StepLayout layout) {
        Element lane = named(
                element("lane", "Lane_" + Identifiers.pascalCase(step.lane().spanish())), step.lane());
        above.getParentNode().insertBefore(lane, above.getNextSibling());
        layout.drawLane(lane, above);
        return lane;
    }

    private void assign(Element lane, Element... nodes) {
        for (Element node : nodes) {
            model.append(lane, "flowNodeRef").setTextContent(ModelXml.id(node));
        }
    }
}
