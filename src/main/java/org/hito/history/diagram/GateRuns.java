package org.hito.history.diagram;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.register.GateOutcome;
import org.hito.workflow.engine.Processes.ProcessNode;

/** Finds the decisions that each run of a project's gate process took. Nothing stores that relation. */
final class GateRuns {

    private GateRuns() {}

    /**
     * A run takes the decisions of its time, up to the first that is not a hold. The order settles what happened in the same second.
     *
     * @param runs oldest first
     * @param decisions oldest first
     * @return by the id of the process instance
     */
    static Map<String, List<GateDecisionView>> match(List<ProcessNode> runs, List<GateDecisionView> decisions) {
        Deque<GateDecisionView> left = new ArrayDeque<>(decisions);
        Map<String, List<GateDecisionView>> matched = new HashMap<>();
        for (ProcessNode run : runs) {
            List<GateDecisionView> own = new ArrayList<>();
            while (!left.isEmpty() && left.getFirst().at().getEpochSecond() <= end(run) && !isSettled(own)) {
                GateDecisionView next = left.removeFirst();
                if (next.at().getEpochSecond() >= start(run)) {
                    own.add(next);
                }
            }
            matched.put(run.id(), own);
        }
        return matched;
    }

    private static boolean isSettled(List<GateDecisionView> decisions) {
        return decisions.stream().anyMatch(it -> it.decision() != GateOutcome.HOLD);
    }

    private static long start(ProcessNode run) {
        return run.runs().stream()
                .mapToLong(it -> it.reached().getEpochSecond())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static long end(ProcessNode run) {
        return run.runs().stream()
                .mapToLong(it -> it.left() == null ? Long.MAX_VALUE : it.left().getEpochSecond())
                .max()
                .orElse(Long.MIN_VALUE);
    }
}
