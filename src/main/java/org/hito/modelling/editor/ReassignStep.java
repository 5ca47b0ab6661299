package org.hito.modelling.editor;

import java.awt.Rectangle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.FormSchema;
import org.hito.workflow.validation.RequestModel;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.w3c.dom.Element;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A model editor action that changes who does a user task of a BPMN process, and by when. In the diagram, the task
 * moves to the lane of its new assignees.
 */
@Component
@Order(1)
class ReassignStep implements GuidedChange {

    private final DraftTexts texts;
    private final EditableSteps editableSteps;
    private final AssigneeOptions assigneeOptions;

    ReassignStep(DraftTexts texts, EditableSteps editableSteps, AssigneeOptions assigneeOptions) {
        this.texts = texts;
        this.editableSteps = editableSteps;
        this.assigneeOptions = assigneeOptions;
    }

    @Override
    public String key() {
        return "reassign";
    }

    @Override
    public DraftFile.Type type() {
        return DraftFile.Type.PROCESS;
    }

    /** Outside the phases, Hito's own forms need the permissions of their standard roles. */
    @Override
    public List<Item> items(DraftFile file) {
        ProcessGraph graph = texts.graph(file);
        return graph.model().all("userTask").stream()
                .filter(it -> file.acceptsSteps() && (file.isPhase() || file.isOwnStep(it)))
                .filter(it -> !AssigneeOptions.of(it).equals(RequestModel.REQUESTER))
                .filter(it -> !file.isOwnStep(it) || !ProcessGraph.repeats(it))
                .map(it -> editableSteps.item(graph, it))
                .toList();
    }

    @Override
    public Prompt prompt(DraftFile file, String id) {
        ProcessGraph graph = texts.graph(file);
        Element task = graph.node(id);
        ObjectNode initial = JsonNodeFactory.instance.objectNode().put("who", AssigneeOptions.of(task));
        Optional.ofNullable(TaskAssignment.of(it -> task.getAttributeNS(ModelXml.CAMUNDA, it))
                        .workingDays())
                .ifPresent(it -> initial.put("dueDays", it));
        FormSchema form = texts.editorForm("reassign")
                .withChoice("who", assigneeOptions.options(file, LocaleContextHolder.getLocale()));
        return offersDifferentPerson(graph, task)
                ? new Prompt(form, initial.put(DifferentPeople.FIELD, DifferentPeople.applies(graph, task)))
                : new Prompt(form.without(DifferentPeople.FIELD), initial);
    }

    @Override
    public DraftFile apply(DraftFile file, String id, ObjectNode answers) {
        ProcessGraph graph = texts.graph(file);
        Lanes lanes = new Lanes(graph);
        Element task = graph.node(id);
        String who = answers.path("who").asString();
        Optional<Element> before = lanes.of(task);
        Optional<Element> after = who.equals(AssigneeOptions.of(task))
                ? before
                : lanes.forPerformers(who, assigneeOptions.laneName(who), task);
        AssigneeOptions.assign(task, who);
        ProcessGraph.setDueDays(task, answers.path("dueDays").asInt(0));
        boolean different = answers.path(DifferentPeople.FIELD).asBoolean(false);
        if (offersDifferentPerson(graph, task) && different != DifferentPeople.applies(graph, task)) {
            if (different) {
                DifferentPeople.require(graph, task);
            } else {
                DifferentPeople.release(graph, task);
            }
        }
        if (!after.equals(before)) {
            changeLane(graph, task, after);
            before.ifPresent(lanes::removeIfEmpty);
        }
        return texts.withGraph(file, graph);
    }

    private static boolean offersDifferentPerson(ProcessGraph graph, Element task) {
        return ReviewLoop.isReview(graph, task)
                && !DifferentPeople.otherReviews(graph, ModelXml.id(task)).isEmpty();
    }

    private static void changeLane(ProcessGraph graph, Element task, Optional<Element> lane) {
        Lanes lanes = new Lanes(graph);
        DiagramCanvas canvas = new DiagramCanvas(graph.model());
        List<Element> nodes = new ArrayList<>(List.of(task));
        nodes.addAll(graph.boundaryEvents(task));
        List<Element> flows = nodes.stream()
                .flatMap(it -> Stream.concat(graph.incoming(it).stream(), graph.outgoing(it).stream()))
                .toList();
        flows.forEach(canvas::erase);
        int row = lanes.freeRow(lane, task, canvas.bounds(task).x, canvas.bounds(task).width);
        int distance = row - (int) canvas.bounds(task).getCenterY();
        for (Element node : nodes) {
            Rectangle box = canvas.bounds(node);
            box.translate(0, distance);
            canvas.drawShape(node, box);
            lanes.assign(lane, node);
        }
        DiagramRouter router = new DiagramRouter(graph);
        router.route(flows);
        graph.boundaryEvents(task).forEach(router::label);
    }
}
