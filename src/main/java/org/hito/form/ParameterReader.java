package org.hito.form;

import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.colombia.ActivityClasses;
import org.springframework.util.MultiValueMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Walks a form schema and reads each field's HTTP parameters into JSON. */
final class ParameterReader {
    /** Prefix of the parameter with the number that a row should have. The name of the row follows it. */
    static final String POSITION = "_position.";

    private static final Pattern ROW = Pattern.compile("\\[(\\d{1,5})]");

    /** Only {@link FormSchema#withCopyInRows} puts a list into a row. */
    private static final int DEEPEST_LIST = 2;

    private final MultiValueMap<String, String> params;
    private final boolean keepEmptyRows;
    private final Set<String> shown;
    private final Map<String, TreeSet<Integer>> rows = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    ParameterReader(MultiValueMap<String, String> params, boolean keepEmptyRows) {
        this.params = params;
        this.keepEmptyRows = keepEmptyRows;
        this.shown = new HashSet<>(values(HtmlFormDecoder.SHOWN));
        params.keySet().forEach(this::noteRow);
        shown.forEach(this::noteRow);
    }

    private void noteRow(String name) {
        Matcher row = ROW.matcher(name);
        for (int depth = 0; depth < DEEPEST_LIST && row.find(); depth++) {
            rows.computeIfAbsent(name.substring(0, row.start()), list -> new TreeSet<>())
                    .add(Integer.parseInt(row.group(1)));
        }
    }

    ObjectNode read(List<FormField> fields) {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        level(fields, data, "");
        RowReferences.resolve(fields, data);
        for (String name : params.keySet()) {
            if (!taken.contains(name) && !name.startsWith("_")) {
                data.put(name, String.join(",", values(name)));
            }
        }
        return data;
    }

    private void level(List<FormField> fields, ObjectNode data, String at) {
        for (FormField field : fields) {
            String name = at + field.key();
            if (!field.hasKey()) {
                level(field.children(), data, at);
            } else if (field.type() == FieldType.GROUP) {
                ObjectNode inside = JsonNodeFactory.instance.objectNode();
                level(field.children(), inside, name + ".");
                if (!inside.isEmpty()) {
                    data.set(field.key(), inside);
                }
            } else if (field.type() == FieldType.LIST) {
                list(field, data, name);
            } else {
                taken.add(name);
                ParameterValue.of(
                                field,
                                UnknownChoice.settled(field, values(name), params),
                                params.containsKey(name) || shown.contains(name),
                                unit(field, at))
                        .ifPresent(value -> data.set(field.key(), value));
            }
        }
        if (!keepEmptyRows) {
            fields.forEach(field -> nameActivity(field, data));
        }
    }

    /** Fills in an activity's name if the user typed its code instead of selecting it. */
    private static void nameActivity(FormField field, ObjectNode data) {
        String nameField = field.properties().getOrDefault("names", "");
        if (!nameField.isEmpty() && data.path(nameField).asString("").isBlank()) {
            ActivityClasses.of(data.path(field.key()).asString(""))
                    .ifPresent(it -> data.put(nameField, it.shortName()));
        }
    }

    private void list(FormField list, ObjectNode data, String name) {
        TreeSet<Integer> indexes = rows.getOrDefault(name, new TreeSet<>());
        if (indexes.isEmpty() && !shown.contains(name)) {
            return;
        }
        boolean fixed = !list.rowRule().addRemove();
        ArrayNode array = data.putArray(list.key());
        Map<JsonNode, Integer> moved = new IdentityHashMap<>();
        Map<Integer, JsonNode> numbered = new HashMap<>();
        int next = 0;
        for (int index : indexes) {
            while (fixed && next < index && array.size() <= RowRule.MAX_ROWS) {
                array.addObject();
                next++;
            }
            if (array.size() > RowRule.MAX_ROWS) {
                break;
            }
            ObjectNode row = row(list, name + "[" + index + "].");
            values(RowIds.PARAMETER + name + "[" + index + "]").stream()
                    .filter(id -> !fixed && RowIds.isValid(id))
                    .findFirst()
                    .ifPresent(id -> row.put(RowIds.KEY, id));
            numbered.put(index + 1, row);
            if (fixed || keepEmptyRows || !EmptyRow.is(list.children(), row)) {
                array.add(row);
                position(name + "[" + index + "]")
                        .filter(it -> !fixed && it != index)
                        .ifPresent(it -> moved.put(row, it));
            }
            next = index + 1;
        }
        array.removeIf(moved::containsKey);
        moved.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .forEach(it -> array.insert(it.getValue(), it.getKey()));
        RowNumbers.follow(list, numbered, array);
        RemovedRow.restore(list, params, array, prefix -> row(list, prefix));
    }

    /** Reads the row whose parameters start with this prefix. */
    ObjectNode row(FormField list, String prefix) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        level(list.children(), row, prefix);
        return row;
    }

    /** The index that the user has typed for a row. A button that names a field by its row's number overrules it. */
    private Optional<Integer> position(String row) {
        boolean rowPressed = values(HtmlFormDecoder.ACTION).stream().anyMatch(it -> it.contains("["));
        return values(POSITION + row).stream()
                .map(String::strip)
                .filter(it -> !rowPressed && it.matches("\\d{1,4}"))
                .map(it -> Math.max(0, Integer.parseInt(it) - 1))
                .findFirst();
    }

    private String unit(FormField field, String at) {
        String choice = field.properties().get(FormField.UNIT_CHOICE);
        if (choice != null) {
            return values(at + choice).stream()
                    .findFirst()
                    .map(field.unitsByOption()::get)
                    .orElse("");
        }
        return field.money() ? currency(field, at) : field.properties().getOrDefault(FormField.UNIT, "");
    }

    /** Returns the currency that the form fixes, or the one selected beside the amount. */
    private String currency(FormField field, String at) {
        return field.currency()
                .orElseGet(() -> values(at + field.properties().getOrDefault(FormField.CURRENCY, "")).stream()
                        .findFirst()
                        .orElse(""));
    }

    private List<String> values(String name) {
        List<String> values = params.get(name);
        return values == null ? List.of() : values;
    }
}
