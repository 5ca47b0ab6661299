package org.hito.form;

import java.util.HashMap;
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

    /** The rows by their numbers. */
    static Map<Integer, JsonNode> of(Iterable<? extends JsonNode> rows) {
        Map<Integer, JsonNode> numbered = new HashMap<>();
        rows.forEach(it -> numbered.put(numbered.size() + 1, it));
        return numbered;
    }

    static boolean mentions(String text, int number) {
        return NUMBERS.matcher(text).matches() && numbers(text).anyMatch(it -> it == number);
    }

    /** Adds a number to a text that is empty or has only numbers. */
    static void add(FieldSlot slot, int number) {
        if (slot.text().isEmpty() || NUMBERS.matcher(slot.text()).matches()) {
            write(
                    slot,
                    Stream.concat(numbers(slot.text()), Stream.of(number))
                            .distinct()
                            .sorted());
        }
    }

    /** @param before the same row objects by the numbers that they had, including those that are gone */
    static void follow(FormField list, Map<Integer, JsonNode> before, JsonNode rows) {
        follow(list, before, rows, rows.valueStream());
    }

    /** @param writers the rows whose texts use the earlier numbers */
    static void follow(FormField list, Map<Integer, JsonNode> before, JsonNode rows, Stream<JsonNode> writers) {
        Map<JsonNode, Integer> now = new IdentityHashMap<>();
        rows.forEach(it -> now.put(it, now.size() + 1));
        if (before.entrySet().stream().allMatch(it -> it.getKey().equals(now.get(it.getValue())))) {
            return;
        }
        writers.flatMap(it -> FieldSlot.in(list.children(), it))
                .filter(it -> it.field().holdsRowNumbers()
                        && NUMBERS.matcher(it.text()).matches())
                .forEach(slot -> write(
                        slot,
                        numbers(slot.text())
                                .flatMap(it ->
                                        Stream.ofNullable(before.containsKey(it) ? now.get(before.get(it)) : it))));
    }

    private static Stream<Integer> numbers(String text) {
        return NUMBER.matcher(text).results().map(it -> Integer.valueOf(it.group()));
    }

    private static void write(FieldSlot slot, Stream<Integer> numbers) {
        slot.holder().put(slot.field().key(), numbers.map(String::valueOf).collect(Collectors.joining(", ")));
    }
}
