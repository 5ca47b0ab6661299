package org.hito.form;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Keeps texts that refer to other rows of their list by number, such as "1, 3", right when rows move or go. */
final class RowNumbers {

    private static final Pattern NUMBERS = Pattern.compile("[\\d\\s,;]+");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,3}");

    private RowNumbers() {}

    /** @param before the same row objects by the numbers that they had, including those that are gone */
    static void follow(FormField list, Map<Integer, JsonNode> before, JsonNode rows) {
        Map<JsonNode, Integer> now = new IdentityHashMap<>();
        rows.forEach(it -> now.put(it, now.size() + 1));
        if (before.entrySet().stream().allMatch(it -> it.getKey().equals(now.get(it.getValue())))) {
            return;
        }
        rows.valueStream()
                .flatMap(it -> FieldSlot.in(list.children(), it))
                .filter(it -> it.field().holdsRowNumbers()
                        && NUMBERS.matcher(it.text()).matches())
                .forEach(slot -> slot.holder()
                        .put(
                                slot.field().key(),
                                NUMBER.matcher(slot.text())
                                        .results()
                                        .map(it -> Integer.valueOf(it.group()))
                                        .flatMap(it -> Stream.ofNullable(
                                                before.containsKey(it) ? now.get(before.get(it)) : it))
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(", "))));
    }
}
