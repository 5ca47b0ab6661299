package org.hito.workflow.validation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Orders the nodes of a process from its start to its ends. A flow against this order is a way back. */
final class ForwardOrder {

    private final FlowIndex index;
    private final Map<String, Integer> positions = new HashMap<>();
    private final Map<String, Set<String>> ahead = new HashMap<>();

    ForwardOrder(FlowIndex index) {
        this.index = index;
        Set<String> seen = new HashSet<>();
        index.starts(FlowIndex.PROCESS).forEach(it -> visit(it, seen));
    }

    /** Numbers the nodes in reverse postorder. */
    private void visit(String id, Set<String> seen) {
        if (seen.add(id)) {
            index.successors(index.node(id)).forEach(it -> visit(it, seen));
            positions.put(id, -positions.size() - 1);
        }
    }

    /** Nodes that the start does not lead to come last. */
    int position(String id) {
        return positions.getOrDefault(id, 0);
    }

    boolean isBack(String from, String to) {
        return position(to) <= position(from);
    }

    /** The nodes that follow in the main flow, without going back. */
    Set<String> ahead(String id) {
        return ahead.computeIfAbsent(id, this::findAhead);
    }

    boolean leadsTo(String from, String to) {
        return from.equals(to) || ahead(from).contains(to);
    }

    private Set<String> findAhead(String id) {
        Set<String> found = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(Set.of(id));
        while (!pending.isEmpty()) {
            String node = pending.pop();
            index.next(node).stream()
                    .filter(it -> !isBack(node, it) && found.add(it))
                    .forEach(pending::push);
        }
        return found;
    }
}
