package org.hito.form;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Recognises the rows of a list by their names, as a person would. */
public final class RowNames {

    private RowNames() {}

    /** The field that names a row: the first text of one line, or else the first longer text. */
    public static Optional<FormField> field(FormField list) {
        return firstText(FormField.flatten(list.children()));
    }

    /** The field by which a reader of the whole table knows a row: its first text of any length. */
    public static Optional<FormField> caption(FormField list) {
        return FormField.flatten(list.children()).stream()
                .filter(it -> it.type().isText())
                .findFirst();
    }

    /** Whether each row of the list is an organisation. */
    public static boolean namesOrganisations(FormField list) {
        return list.listsParticipants()
                || field(list).filter(FormField::holdsOrganisation).isPresent();
    }

    static Optional<FormField> firstText(List<FormField> fields) {
        return Stream.of(FieldType.TEXTFIELD, FieldType.TEXTAREA)
                .flatMap(type -> fields.stream().filter(it -> it.type() == type))
                .findFirst();
    }

    /**
     * Finds, for each of some rows, the same row among others: the one with its id, or else the first with its name that is left.
     * Both lists have their names under the key of this field.
     *
     * @return the index among the others by the index of the row. A row that matches nothing is absent
     */
    public static Map<Integer, Integer> match(
            @Nullable FormField name, List<? extends JsonNode> rows, List<? extends JsonNode> others) {
        Map<Integer, Integer> matches = new HashMap<>();
        matchBy(RowIds::of, rows, others, matches);
        if (name != null) {
            matchBy(it -> normalised(name, it.path(name.key())), rows, others, matches);
        }
        return matches;
    }

    /**
     * Returns a copy of the answers in which each row without an id has that of the earlier row with its content or name. A name that
     * several rows share identifies none of them.
     */
    public static ObjectNode withIdsOf(ObjectNode earlier, FormSchema schema, ObjectNode answers) {
        ObjectNode copy = answers.deepCopy();
        for (FormField list : schema.lists()) {
            List<ObjectNode> rows = RowIds.rows(list.valueIn(copy));
            List<ObjectNode> others = RowIds.rows(list.valueIn(earlier));
            Map<Integer, Integer> matches = new HashMap<>();
            matchBy(RowIds::of, rows, others, matches);
            matchBy(it -> RowIds.removedFrom((ObjectNode) it).toString(), rows, others, matches);
            field(list).ifPresent(name -> matchByOwnName(name, rows, others, matches));
            matches.forEach((row, other) -> Optional.ofNullable(
                            others.get(other).get(RowIds.KEY))
                    .ifPresent(id -> rows.get(row).putIfAbsent(RowIds.KEY, id)));
        }
        return copy;
    }

    private static void matchByOwnName(
            FormField name, List<ObjectNode> rows, List<ObjectNode> others, Map<Integer, Integer> matches) {
        Function<JsonNode, String> key = it -> normalised(name, it.path(name.key()));
        Set<String> shared = repeated(key, rows, matches.keySet());
        shared.addAll(repeated(key, others, new HashSet<>(matches.values())));
        matchBy(key.andThen(it -> shared.contains(it) ? "" : it), rows, others, matches);
    }

    private static Set<String> repeated(Function<JsonNode, String> key, List<ObjectNode> rows, Set<Integer> matched) {
        Set<String> seen = new HashSet<>();
        return IntStream.range(0, rows.size())
                .filter(it -> !matched.contains(it))
                .mapToObj(it -> key.apply(rows.get(it)))
                .filter(it -> !seen.add(it))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static void matchBy(
            Function<JsonNode, String> key,
            List<? extends JsonNode> rows,
            List<? extends JsonNode> others,
            Map<Integer, Integer> matches) {
        Set<Integer> taken = new HashSet<>(matches.values());
        Map<String, Deque<Integer>> free = new HashMap<>();
        for (int i = 0; i < others.size(); i++) {
            if (!taken.contains(i)) {
                free.computeIfAbsent(key.apply(others.get(i)), it -> new ArrayDeque<>())
                        .add(i);
            }
        }
        free.remove("");
        for (int i = 0; i < rows.size(); i++) {
            Deque<Integer> same = matches.containsKey(i) ? null : free.get(key.apply(rows.get(i)));
            if (same != null && !same.isEmpty()) {
                matches.put(i, same.remove());
            }
        }
    }

    /** The text by which names are compared. It ignores case, accents, punctuation and an organisation's legal form. */
    public static String normalised(FormField field, JsonNode name) {
        String text = name.isValueNode() ? name.asString("") : "";
        return field.holdsOrganisation() ? NameNormaliser.withoutLegalForm(text) : NameNormaliser.of(text);
    }
}
