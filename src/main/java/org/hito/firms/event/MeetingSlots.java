package org.hito.firms.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Schedules the one-to-one meetings at a firm event: each gets the first time slot in which both firms are free. */
final class MeetingSlots {

    private MeetingSlots() {}

    record Pair(UUID one, UUID other) {}

    /** Returns the slot of each pair, starting at 1. */
    static List<Integer> of(List<Pair> pairs) {
        Map<UUID, Set<Integer>> taken = new HashMap<>();
        List<Integer> turns = new ArrayList<>();
        for (Pair pair : pairs) {
            Set<Integer> one = taken.computeIfAbsent(pair.one(), it -> new HashSet<>());
            Set<Integer> other = taken.computeIfAbsent(pair.other(), it -> new HashSet<>());
            int turn = 1;
            while (one.contains(turn) || other.contains(turn)) {
                turn++;
            }
            one.add(turn);
            other.add(turn);
            turns.add(turn);
        }
        return turns;
    }
}
