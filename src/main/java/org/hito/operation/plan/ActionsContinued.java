package org.hito.operation.plan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Published when an annual plan is submitted. Submitting gives every action a new id, so this event maps the new ids to the
 * same actions in the previous version or last year's plan.
 *
 * @param predecessors for the id of an action, the id of the one that it continues
 */
public record ActionsContinued(Map<UUID, UUID> predecessors) {

    /** The best evidence comes first. The last key recognises a renamed action. */
    private static final List<Function<YearAction, Object>> KEYS = List.of(
            it -> List.of(it.name(), it.deliverable(), it.owner()),
            YearAction::name,
            it -> List.of(it.deliverable(), it.owner(), it.start(), it.end()));

    /** Each earlier action is continued at most once. */
    public static ActionsContinued match(List<YearAction> earlier, List<YearAction> planned) {
        Map<UUID, UUID> predecessors = new LinkedHashMap<>();
        for (Function<YearAction, Object> key : KEYS) {
            for (YearAction action : planned) {
                earlier.stream()
                        .filter(it -> key.apply(it).equals(key.apply(action)) && !predecessors.containsValue(it.id()))
                        .findFirst()
                        .ifPresent(it -> predecessors.putIfAbsent(action.id(), it.id()));
            }
        }
        return new ActionsContinued(predecessors);
    }
}
