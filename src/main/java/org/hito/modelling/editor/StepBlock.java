package org.hito.modelling.editor;

import java.awt.Rectangle;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.workflow.validation.RequestModel;
import org.w3c.dom.Element;

/**
 * A BPMN user task with the gateways that are moved or removed with it: those of its condition, and the decision that
 * follows a review.
 *
 * @param entry the flow into the task
 * @param exit the flow by which the process goes on
 * @param refusals the correction task and the end event that only the decision leads to
 */
record StepBlock(ProcessGraph graph, Element task, Element entry, Element exit, List<Element> refusals) {

    private static final Pattern APPROVAL =
            Pattern.compile("\\w+ == '" + ReviewLoop.APPROVE + "'|" + RequestModel.APPROVED);

    /** Empty if the task has several ways in or out, such as a task that a later review sends back to. */
    static Optional<StepBlock> of(ProcessGraph graph, Element task) {
        return onward(graph, task).flatMap(exit -> {
            List<Element> rejectionElements = graph.outgoing(graph.source(exit)).stream()
                    .filter(it -> !it.equals(exit))
                    .map(graph::target)
                    .filter(it -> graph.incoming(it).size() == 1)
                    .toList();
            List<Element> entries = graph.incoming(task).stream()
                    .filter(it -> !rejectionElements.contains(graph.source(it))
                            && !RequestRestart.isCorrection(graph, graph.source(it)))
                    .toList();
            return entries.size() == 1
                    ? Optional.of(new StepBlock(graph, task, entries.get(0), exit, rejectionElements))
                    : Optional.empty();
        });
    }

    /** The only flow out of a node. After a review or a vote, it is the flow for the approval. */
    static Optional<Element> onward(ProcessGraph graph, Element node) {
        List<Element> flows = graph.outgoing(node);
        if (flows.size() != 1) {
            return approval(graph, node);
        }
        Element next = graph.target(flows.get(0));
        return approval(graph, next)
                .filter(it -> graph.incoming(next).size() == 1)
                .or(() -> Optional.of(flows.get(0)));
    }

    private static Optional<Element> approval(ProcessGraph graph, Element node) {
        return graph.outgoing(node).stream()
                .filter(it -> ProcessGraph.is(node, "exclusiveGateway")
                        && APPROVAL.matcher(ProcessGraph.condition(it)).matches())
                .findFirst();
    }

    /** The id of a task without its type, from which the ids of its gateways are derived. */
    static String baseName(Element task) {
        return ModelXml.id(task).replaceFirst("^[^_]*_", "");
    }

    boolean isReview() {
        return !graph.source(exit).equals(task);
    }

    /** Present if the task is all that a pair of gateways skips. */
    Optional<StepInsertion.Condition> condition() {
        Element split = graph.source(entry);
        Element join = graph.target(exit);
        boolean skipped = Stream.of(split, join).allMatch(it -> ProcessGraph.is(it, "exclusiveGateway"))
                && graph.outgoing(split).size() == 2
                && graph.incoming(join).size() == 2
                && graph.outgoing(join).size() == 1
                && graph.incoming(join).stream().anyMatch(it -> ModelXml.id(it).equals(split.getAttribute("default")));
        return skipped
                ? Optional.of(new StepInsertion.Condition(
                        ProcessGraph.condition(entry), graph.name(split), graph.name(entry)))
                : Optional.empty();
    }

    List<Element> nodes() {
        Set<Element> nodes = new LinkedHashSet<>(List.of(task, graph.source(exit)));
        nodes.addAll(refusals);
        condition().ifPresent(it -> nodes.addAll(List.of(graph.source(entry), graph.target(exit))));
        return List.copyOf(nodes);
    }

    /** Whether nothing else hangs on the block: no event, no longer branch, and no condition on these answers. */
    boolean isSelfContained(Collection<String> answers) {
        List<Element> nodes = nodes();
        return nodes.stream().allMatch(it -> graph.boundaryEvents(it).isEmpty())
                && refusals.stream()
                        .flatMap(it -> graph.outgoing(it).stream())
                        .allMatch(it -> graph.incoming(graph.target(it)).size() > 1)
                && graph.model().all("sequenceFlow").stream()
                        .filter(it -> !ProcessGraph.condition(it).isEmpty() && !nodes.contains(graph.source(it)))
                        .flatMap(it -> Stream.of(ProcessGraph.condition(it).split("\\W+")))
                        .noneMatch(answers::contains);
    }

    /** Takes the block out of the model, and leads the flows into it to what followed it. Its lanes stay. */
    void remove() {
        List<Element> nodes = nodes();
        Element last =
                condition().isPresent() ? graph.outgoing(graph.target(exit)).get(0) : exit;
        Element next = graph.target(last);
        List<Element> entries = nodes.stream()
                .flatMap(it -> graph.incoming(it).stream())
                .filter(it -> !nodes.contains(graph.source(it)))
                .toList();
        DiagramCanvas canvas = new DiagramCanvas(graph.model());
        Rectangle area =
                nodes.stream().map(canvas::bounds).reduce(Rectangle::union).orElseThrow();
        nodes.stream().flatMap(it -> graph.outgoing(it).stream()).toList().forEach(graph::remove);
        entries.forEach(it -> graph.reconnect(it, graph.source(it), next));
        entries.forEach(canvas::erase);
        nodes.forEach(graph::remove);
        int width = area.width + StepLayout.GAP;
        if (canvas.isEmpty(DiagramCanvas.Axis.X, area.x, area.x + width)) {
            canvas.insertSpace(DiagramCanvas.Axis.X, area.x, -width);
        }
        new DiagramRouter(graph).route(entries);
    }
}
