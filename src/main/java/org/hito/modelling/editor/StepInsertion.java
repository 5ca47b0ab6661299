package org.hito.modelling.editor;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.validation.RequestModel;
import org.hito.workflow.validation.WaitRules;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/** Inserts a user task into the flow that follows a step. A conditional task goes between two exclusive gateways. */
final class StepInsertion {

    record Condition(String expression, BilingualText question, BilingualText answer) {}

    private final ProcessGraph graph;
    private final Lanes lanes;
    private final Element onward;

    StepInsertion(ProcessGraph graph, Element after) {
        this.graph = graph;
        this.lanes = new Lanes(graph);
        this.onward = StepBlock.onward(graph, after).orElseThrow();
    }

    /** The nodes that a step can follow. In a request, these include its start and its approval. */
    static List<Element> predecessors(ProcessGraph graph, boolean request) {
        Set<Element> corrections = graph.model().all("userTask").stream()
                .flatMap(it -> StepBlock.of(graph, it).stream())
                .flatMap(it -> it.refusals().stream())
                .collect(Collectors.toSet());
        return graph.model().all("*").stream()
                .filter(it -> ProcessGraph.is(it, "userTask") || (request && isMilestoneOfRequest(graph, it)))
                .filter(it -> !corrections.contains(it)
                        && !RequestRestart.isCorrection(graph, it)
                        && StepBlock.onward(graph, it).isPresent())
                .filter(it -> WaitRules.allowsStepAfter(it.getAttributeNS(ModelXml.CAMUNDA, "formRef")))
                .toList();
    }

    private static boolean isMilestoneOfRequest(ProcessGraph graph, Element node) {
        return switch (node.getLocalName()) {
            case "startEvent" -> node.hasAttributeNS(ModelXml.CAMUNDA, "formRef");
            case "callActivity" -> true;
            case "exclusiveGateway" ->
                graph.outgoing(node).size() == 1
                        && ProcessGraph.is(graph.target(graph.outgoing(node).get(0)), "endEvent");
            default -> false;
        };
    }

    /** @param task a task of the model without flows, shape or lane */
    void insert(Element task, Optional<Element> lane, @Nullable Condition condition) {
        Element previous = graph.source(onward);
        Element next = graph.target(onward);
        StepLayout layout = new StepLayout(graph, onward, condition != null);
        DiagramRouter router = new DiagramRouter(graph);
        previous.getParentNode().insertBefore(task, previous.getNextSibling());
        lanes.assign(lane, task);
        if (condition == null) {
            layout.drawTask(task, layout.freeRow(lane));
            Element entry = enter(previous, task);
            graph.reconnect(onward, task, next);
            layout.drawFlows(task, entry);
            router.label(entry);
            return;
        }
        String name = StepBlock.baseName(task);
        Element split =
                graph.name(graph.add("exclusiveGateway", RequestModel.SKIP_ID + name, previous), condition.question());
        Element join = graph.add("exclusiveGateway", "Gateway_After" + name, task);
        lanes.assign(lanes.of(previous), split, join);
        layout.drawSplit(split, layout.freeRow(lanes.of(previous)));
        layout.drawTask(task, layout.freeRow(lane));
        StepLayout.Branch branch = new StepLayout.Branch(
                split,
                join,
                enter(previous, split),
                graph.setCondition(graph.connect(split, task), condition.expression(), condition.answer()),
                graph.connect(task, join),
                graph.connectOtherwise(split, join));
        graph.reconnect(onward, join, next);
        layout.drawFlows(task, branch);
        Stream.of(branch.entry(), split, branch.taken()).forEach(router::label);
    }

    /** The new flow takes over the condition of the old one, and its position in the order of evaluation. */
    private Element enter(Element previous, Element node) {
        Element entry = graph.connect(previous, node);
        onward.getParentNode().insertBefore(entry, onward);
        if (!ProcessGraph.condition(onward).isEmpty()) {
            graph.setCondition(entry, ProcessGraph.condition(onward), graph.name(onward));
            graph.clearCondition(onward);
        }
        return entry;
    }
}
