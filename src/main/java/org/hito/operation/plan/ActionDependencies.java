package org.hito.operation.plan;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The dependencies between a plan's actions, by list index.
 *
 * @param awaited for each action, the actions that must end before it starts
 */
public record ActionDependencies(List<Set<Integer>> awaited) {

    public static ActionDependencies of(List<YearAction> plan) {
        List<Set<Integer>> awaited = new ArrayList<>();
        for (int i = 0; i < plan.size(); i++) {
            YearAction action = plan.get(i);
            Set<Integer> before = new TreeSet<>(IntStream.range(0, plan.size())
                    .filter(it -> action.waitsFor().contains(plan.get(it).id()))
                    .boxed()
                    .toList());
            if (action.waits() && i > 0) {
                before.add(i - 1);
            }
            before.remove(i);
            awaited.add(before);
        }
        return new ActionDependencies(awaited);
    }

    /** The actions that wait for one that leaves the plan, as they are without it. */
    public static List<YearAction> releasedBy(UUID leaving, List<YearAction> plan) {
        List<Set<Integer>> awaited = of(plan).awaited();
        List<YearAction> released = new ArrayList<>();
        for (int i = 0; i < plan.size(); i++) {
            List<UUID> before =
                    awaited.get(i).stream().map(it -> plan.get(it).id()).toList();
            if (before.contains(leaving)) {
                released.add(plan.get(i)
                        .waitingOnlyFor(before.stream()
                                .filter(it -> !it.equals(leaving))
                                .toList()));
            }
        }
        return released;
    }

    /** The actions in topological order. Those blocked by a cycle are omitted. */
    List<Integer> topologicalOrder() {
        Set<Integer> turn = new LinkedHashSet<>();
        int known;
        do {
            known = turn.size();
            for (int i = 0; i < awaited.size(); i++) {
                if (turn.containsAll(awaited.get(i))) {
                    turn.add(i);
                }
            }
        } while (turn.size() > known);
        return List.copyOf(turn);
    }

    /** The first action that could never start because of a dependency cycle. */
    public Optional<Integer> firstBlockedByCycle() {
        List<Integer> turn = topologicalOrder();
        return IntStream.range(0, awaited.size())
                .filter(it -> !turn.contains(it))
                .boxed()
                .findFirst();
    }
}
