package org.hito.operation.plan;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.hito.platform.community.WorkingDays;

/** Carries a plan's unfinished actions over to the next plan, with a feasible order and dates. */
public final class PlanCarryOver {

    private PlanCarryOver() {}

    /**
     * The unfinished actions. Dependencies on finished actions are dropped, and those between the remaining ones are kept.
     * Baselines must be entered again, and each costs what remains.
     */
    public static List<YearAction> of(List<YearAction> plan) {
        List<Set<Integer>> awaited = ActionDependencies.of(plan).awaited();
        List<Integer> left = IntStream.range(0, plan.size())
                .filter(it -> !plan.get(it).done())
                .boxed()
                .toList();
        return left.stream()
                .map(it -> plan.get(it)
                        .waitingOnlyFor(awaited.get(it).stream()
                                .filter(left::contains)
                                .map(other -> plan.get(other).id())
                                .toList())
                        .startingFrom(null)
                        .withRemainingCost())
                .toList();
    }

    /**
     * Fits the actions into a year, so that none starts before it. An action that should have ended by then keeps its
     * length, and a dependant starts after its predecessors.
     */
    public static List<YearAction> within(
            List<YearAction> plan, LocalDate first, LocalDate last, WorkingDays workingDays) {
        ActionDependencies order = ActionDependencies.of(plan);
        Map<Integer, YearAction> placed = new HashMap<>();
        for (int at : order.topologicalOrder()) {
            YearAction it = plan.get(at);
            LocalDate start = it.start().isBefore(first) ? first : it.start();
            LocalDate free = order.awaited().get(at).stream()
                    .map(other -> placed.getOrDefault(other, plan.get(other)).end())
                    .max(Comparator.naturalOrder())
                    .orElse(LocalDate.MIN);
            placed.put(at, placed(it, start.isAfter(free) ? start : workingDays.plus(free, 1), last));
        }
        return IntStream.range(0, plan.size())
                .mapToObj(it -> placed.getOrDefault(it, plan.get(it)))
                .toList();
    }

    private static YearAction placed(YearAction it, LocalDate start, LocalDate last) {
        if (!it.end().isBefore(start)) {
            return it.moved(start, it.end());
        }
        // Earlier releases accepted activities that end before they start.
        LocalDate end = start.plusDays(Math.max(0, ChronoUnit.DAYS.between(it.start(), it.end())));
        return it.moved(start, end.isAfter(last) && !start.isAfter(last) ? last : end);
    }
}
