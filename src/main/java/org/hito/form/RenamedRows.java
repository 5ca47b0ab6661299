package org.hito.form;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.RenameMatcher.Row;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rows that have another name in a later version of a form's answers. A comparison shows each as one change, and the rows that
 * refer to it as unchanged.
 *
 * @param byField the later names by the earlier ones, under the path of the field that names a list's rows
 */
public record RenamedRows(Map<String, Map<String, String>> byField) {

    public static final RenamedRows NONE = new RenamedRows(Map.of());

    public static RenamedRows between(FormSchema schema, ObjectNode before, ObjectNode after) {
        Map<String, Map<String, String>> byField = new HashMap<>();
        for (FormField list : schema.lists()) {
            RowNames.field(list)
                    .filter(name -> !name.isReference() && !namesPayer(list, name))
                    .ifPresent(name -> {
                        Set<String> kept = names(list, name, before);
                        kept.retainAll(names(list, name, after));
                        byField.put(
                                name.path(),
                                RenameMatcher.match(
                                        rows(schema, list, name, before, kept), rows(schema, list, name, after, kept)));
                    });
        }
        return new RenamedRows(byField);
    }

    /** The name that a row has later. Any other text stays as it is. */
    public String laterName(String field, String name) {
        return byField.getOrDefault(field, Map.of()).getOrDefault(name, name);
    }

    /** Returns a copy of the earlier answers in which references name the rows by their later names. */
    public ObjectNode followedIn(FormSchema schema, ObjectNode before) {
        ObjectNode copy = before.deepCopy();
        references(schema, copy)
                .forEach(it ->
                        it.holder().put(it.field().key(), laterName(it.field().referencedField(), it.text())));
        return copy;
    }

    /** The same amount from another organisation is another pledge. */
    private static boolean namesPayer(FormField list, FormField name) {
        return name.holdsOrganisation()
                && FormField.flatten(list.children()).stream().anyMatch(FormField::money);
    }

    private static Set<String> names(FormField list, FormField name, ObjectNode answers) {
        return RowIds.rows(list.valueIn(answers)).stream()
                .map(it -> it.path(name.key()).stringValue(""))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** @param kept the names that both versions have */
    private static List<Row> rows(
            FormSchema schema, FormField list, FormField name, ObjectNode answers, Set<String> kept) {
        // The other end of a connection may have been renamed too.
        Set<String> doubtful = names(list, name, answers);
        doubtful.removeAll(kept);
        Map<String, Set<String>> references = references(schema, answers).stream()
                .filter(it -> it.field().referencedField().equals(name.path()))
                .collect(Collectors.groupingBy(
                        FieldSlot::text,
                        Collectors.mapping(
                                it -> it.field().path()
                                        + cells(it.holder(), doubtful).sorted().toList(),
                                Collectors.toSet())));
        return RowIds.rows(list.valueIn(answers)).stream()
                .map(row -> {
                    String text = row.path(name.key()).stringValue("");
                    return new Row(
                            text,
                            cells(row, Set.of(text)).collect(Collectors.toSet()),
                            references.getOrDefault(text, Set.of()));
                })
                .toList();
    }

    /** The answered cells of a row, except those with one of these texts. */
    private static Stream<String> cells(ObjectNode row, Set<String> except) {
        return row.properties().stream()
                .filter(it -> !it.getKey().equals(RowIds.KEY) && isAnswer(it.getValue()))
                .filter(it -> !except.contains(it.getValue().stringValue("")))
                .map(it -> it.getKey() + "=" + it.getValue());
    }

    private static boolean isAnswer(JsonNode value) {
        return !value.isNull() && (!value.isBoolean() || value.booleanValue());
    }

    private static List<FieldSlot> references(FormSchema schema, ObjectNode answers) {
        return FieldSlot.in(schema.fields(), answers)
                .filter(it -> it.field().isReference() && !it.text().isBlank())
                .toList();
    }
}
