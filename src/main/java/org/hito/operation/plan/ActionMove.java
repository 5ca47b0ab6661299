package org.hito.operation.plan;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.community.WorkingDays;

/**
 * The rescheduling of one plan action, caused by a changed end date.
 *
 * @param workingDays from the old date to the new one; negative if it moves earlier
 */
public record ActionMove(YearAction before, YearAction after, int workingDays) {

    /**
     * Returns the move of the action, then those of its direct and indirect dependants. An action with several predecessors
     * moves by as many working days as the last of them ends later. A finished action does not move.
     */
    public static List<ActionMove> of(
            List<YearAction> plan, YearAction action, LocalDate end, boolean following, WorkingDays calendar) {
        int shift = calendar.shift(action.end(), end);
        int place = plan.indexOf(action);
        Map<Integer, ActionMove> moved = new TreeMap<>();
        ActionMove first = new ActionMove(action, action.moved(action.start(), end), shift);
        moved.put(place, first);
        ActionDependencies order = ActionDependencies.of(plan);
        for (int at : following ? order.topologicalOrder() : List.<Integer>of()) {
            YearAction it = plan.get(at);
            int days =
                    at == place || it.done() ? 0 : later(plan, order.awaited().get(at), moved, calendar);
            if (days != 0) {
                LocalDate ended = last(order.awaited().get(at), awaited -> end(plan, awaited, moved));
                moved.put(at, new ActionMove(it, follow(it, days, ended, calendar), days));
            }
        }
        return Stream.concat(
                        Stream.of(first),
                        moved.entrySet().stream()
                                .filter(it -> it.getKey() != place)
                                .map(Map.Entry::getValue))
                .filter(it -> !it.before.equals(it.after))
                .toList();
    }

    /** By how many working days the end of the last predecessor moves. */
    private static int later(
            List<YearAction> plan, Set<Integer> awaited, Map<Integer, ActionMove> moved, WorkingDays calendar) {
        if (awaited.stream().noneMatch(moved::containsKey)) {
            return 0;
        }
        ActionMove only = awaited.size() == 1 ? moved.get(awaited.iterator().next()) : null;
        if (only != null) {
            return only.workingDays;
        }
        return calendar.shift(last(awaited, it -> plan.get(it).end()), last(awaited, it -> end(plan, it, moved)));
    }

    /**
     * Moves a dependant. It starts on a working day, and never on the day its predecessor ends. If it has already started,
     * only its end moves.
     */
    private static YearAction follow(YearAction it, int days, LocalDate ended, WorkingDays calendar) {
        if (!it.ahead()) {
            LocalDate last = calendar.plus(it.end(), days);
            return it.moved(it.start(), last.isBefore(it.start()) ? it.start() : last);
        }
        LocalDate begun = calendar.isWorkingDay(it.start()) ? it.start() : calendar.plus(it.start(), 1);
        LocalDate start = calendar.plus(begun, days);
        LocalDate end = calendar.plus(it.end(), days);
        LocalDate first = start.isAfter(ended) ? start : calendar.plus(ended, 1);
        return it.moved(first, end.isBefore(first) ? first : end);
    }

    private static LocalDate end(List<YearAction> plan, int at, Map<Integer, ActionMove> moved) {
        ActionMove move = moved.get(at);
        return move == null ? plan.get(at).end() : move.after.end();
    }

    private static LocalDate last(Set<Integer> awaited, Function<Integer, LocalDate> end) {
        return awaited.stream().map(end).max(Comparator.naturalOrder()).orElseThrow();
    }
}
