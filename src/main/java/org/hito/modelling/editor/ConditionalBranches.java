package org.hito.modelling.editor;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.w3c.dom.Element;

/** Finds the conditions under which a process reaches a node. A step that is put after that node has the same conditions. */
final class ConditionalBranches {

    private ConditionalBranches() {}

    /** The flows into the optional branches that contain the node. Each leaves a gateway whose default flow skips the branch. */
    static List<Element> around(ProcessGraph graph, Element node) {
        return graph.model().all("exclusiveGateway").stream()
                .flatMap(it -> entry(graph, it).stream())
                .filter(it -> branch(graph, it).contains(node))
                .toList();
    }

    /** The node itself, or the gateway that closes the optional branches of which it is the last step. */
    static Element exit(ProcessGraph graph, Element node) {
        Optional<Element> next = StepBlock.onward(graph, node).map(graph::target);
        return around(graph, node).stream()
                .map(it -> graph.target(skip(graph, graph.source(it)).orElseThrow()))
                .filter(join -> next.filter(join::equals).isPresent()
                        && ProcessGraph.is(join, "exclusiveGateway")
                        && graph.outgoing(join).size() == 1)
                .findFirst()
                .map(join -> exit(graph, join))
                .orElse(node);
    }

    private static Optional<Element> entry(ProcessGraph graph, Element split) {
        List<Element> flows = graph.outgoing(split);
        return flows.size() == 2
                        && skip(graph, split).isPresent()
                        && StepBlock.onward(graph, split).isEmpty()
                ? flows.stream()
                        .filter(it -> !ProcessGraph.condition(it).isEmpty())
                        .findFirst()
                : Optional.empty();
    }

    private static Optional<Element> skip(ProcessGraph graph, Element split) {
        return graph.outgoing(split).stream()
                .filter(it -> ModelXml.id(it).equals(split.getAttribute("default")))
                .findFirst();
    }

    /** The nodes on the approving path, up to where the default flow joins it. */
    private static Set<Element> branch(ProcessGraph graph, Element entry) {
        Element join = graph.target(skip(graph, graph.source(entry)).orElseThrow());
        Set<Element> nodes = new HashSet<>();
        Optional<Element> next = Optional.of(graph.target(entry));
        while (next.isPresent() && !next.get().equals(join) && nodes.add(next.get())) {
            Element node = next.get();
            next = StepBlock.onward(graph, node).or(() -> entry(graph, node)).map(graph::target);
        }
        return next.filter(join::equals).isPresent() ? nodes : Set.of();
    }
}
