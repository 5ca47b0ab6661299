package org.hito.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the {@link ViewNode} tree of a form from its schema and data. */
final class FormViewBuilder {
    private final FormValueFormatter reader;
    private final ErrorIndex errors;

    private final FormSchema schema;
    private final ObjectNode answers;

    /** The options of each field that names a row, by its path. */
    private final Map<String, List<FormOption>> references = new HashMap<>();

    /** The paths of the radio groups that are shown as drop-down lists. */
    private final Set<String> compact = new HashSet<>();

    FormViewBuilder(FormSchema schema, ObjectNode data, FormValueFormatter reader, ErrorIndex errors) {
        this.schema = schema;
        this.answers = data.deepCopy();
        this.reader = reader;
        this.errors = errors;
    }

    List<ViewNode> nodes() {
        for (FormField list : schema.lists()) {
            if (list.hasOwnRows()) {
                RowIds.rows(list.valueIn(answers))
                        .forEach(it -> it.putIfAbsent(RowIds.KEY, answers.stringNode(RowIds.random())));
            }
            if (!ListLayout.hasRadioButtons(list)) {
                FormField.flatten(list.children()).stream()
                        .filter(it -> it.type() == FieldType.RADIO)
                        .forEach(it -> compact.add(it.path()));
            }
        }
        schema.allFields()
                .filter(it -> it.isReference() && !it.readonly())
                .forEach(it -> references.put(it.path(), RowReferences.options(it, schema.fields(), answers)));
        return object(schema.fields(), answers, "");
    }

    private record Level(
            JsonNode data, String at, FieldVisibility visibility, Set<String> deciding, List<FormField> fields) {

        Stream<String> dates() {
            return FormField.flatten(fields).stream()
                    .filter(it -> it.type() == FieldType.DATE)
                    .map(FormField::key);
        }
    }

    private List<ViewNode> object(List<FormField> fields, JsonNode data, String at) {
        Set<String> deciding = new HashSet<>();
        deciding(fields, deciding);
        return level(
                fields,
                new Level(data, at, new FieldVisibility(withDefaults(fields, data), null), deciding, fields),
                false);
    }

    private static void deciding(List<FormField> fields, Set<String> deciding) {
        for (FormField field : fields) {
            field.hide().ifPresent(condition -> deciding.addAll(condition.reads()));
            if (!field.hasKey()) {
                deciding(field.children(), deciding);
            }
        }
    }

    /** Returns the data with defaults filled in for missing values. */
    private static ObjectNode withDefaults(List<FormField> fields, JsonNode data) {
        ObjectNode offered = FieldVisibility.orEmpty(data).deepCopy();
        applyDefaults(fields, offered);
        return offered;
    }

    private static void applyDefaults(List<FormField> fields, ObjectNode data) {
        for (FormField field : fields) {
            if (!field.hasKey()) {
                applyDefaults(field.children(), data);
            } else if (!data.has(field.key())) {
                field.preselected().ifPresent(value -> data.set(field.key(), value));
            }
        }
    }

    private List<ViewNode> level(List<FormField> fields, Level level, boolean inHidden) {
        List<ViewNode> nodes = new ArrayList<>();
        for (FormField field : fields) {
            boolean hidden = level.visibility().hides(field, inHidden) || outsideItsYears(field, level);
            nodes.add(node(field, level, hidden));
        }
        return nodes;
    }

    private ViewNode node(FormField declared, Level level, boolean hidden) {
        String name = level.at() + last(declared);
        String id = id(name);
        FormField field = declared;
        JsonNode value = value(declared, level.data());
        List<FormOption> rows = references.get(declared.path());
        if (rows != null) {
            field = declared.asSelect(rows);
            value = RowReferences.named(value.stringValue(""), rows)
                    .<JsonNode>map(it -> answers.stringNode(it.value()))
                    .orElse(value);
        } else if (compact.contains(declared.path())) {
            field = declared.asSelect(declared.options());
        }
        return new ViewNode(
                field,
                id,
                name,
                text(field, value),
                field.hasKey() ? errors.at(name) : "",
                hidden,
                dependsOn(field, level),
                level.deciding().contains(field.key()),
                options(field, value, id),
                documents(field, value),
                children(field, level, value, name, hidden),
                field.type() == FieldType.LIST ? rows(field, value, name) : List.of());
    }

    /** A field in which something was typed stays in view. */
    private static boolean outsideItsYears(FormField field, Level level) {
        String years = field.properties().get(FormField.SHOWN_IN_YEARS);
        return years != null
                && level.data().path(field.key()).asString("").isEmpty()
                && level.dates()
                        .map(it -> level.data().path(it).asString(""))
                        .noneMatch(day -> Stream.of(years.split(" ")).anyMatch(year -> day.startsWith(year + "-")));
    }

    private static List<String> dependsOn(FormField field, Level level) {
        return Stream.concat(
                        field.hide().stream().flatMap(it -> it.reads().stream()),
                        field.properties().containsKey(FormField.SHOWN_IN_YEARS) ? level.dates() : Stream.empty())
                .sorted()
                .map(it -> level.at() + it)
                .toList();
    }

    private static String last(FormField field) {
        return field.path().substring(field.path().lastIndexOf('.') + 1);
    }

    static String id(String name) {
        return "f-" + name.replace("[", "-").replace("]", "").replace('.', '-');
    }

    private static JsonNode value(FormField field, JsonNode data) {
        JsonNode value = field.hasKey() ? data.path(field.key()) : data.path("");
        return value.isMissingNode() && field.preselected().isPresent()
                ? field.preselected().get()
                : value;
    }

    private List<ViewNode> children(FormField field, Level level, JsonNode value, String name, boolean hidden) {
        if (field.type() != FieldType.GROUP) {
            return List.of();
        }
        return field.hasKey() ? object(field.children(), value, name + ".") : level(field.children(), level, hidden);
    }

    /** Returns the existing rows or, if there are none yet, the schema's default number of blank rows. */
    private List<ViewNode.ViewRow> rows(FormField list, JsonNode value, String name) {
        boolean untouched = !value.isArray();
        int blank = list.required() ? 1 : 0;
        int count = untouched ? list.rowRule().defaultRows() : Math.max(value.size(), blank);
        ListLayout layout = ListLayout.of(list, RowPositions.countRows(list, value));
        List<ViewNode.ViewRow> rows = new ArrayList<>();
        for (int i = 0; i < Math.min(count, RowRule.MAX_ROWS + 1); i++) {
            String row = name + "[" + i + "]";
            String rowId = RowIds.of(value.path(i));
            rows.add(new ViewNode.ViewRow(
                    i,
                    id(row),
                    rowId.isEmpty() && list.hasOwnRows() ? RowIds.random() : rowId,
                    row,
                    errors.at(row),
                    layout,
                    object(list.children(), value.path(i), row + ".")));
        }
        return rows;
    }

    private String text(FormField field, JsonNode value) {
        if (field.type().isContainer() || value.isContainer() || value.isMissingNode() || value.isNull()) {
            return "";
        }
        if (field.readonly()) {
            return reader.plain(field, value);
        }
        return !value.isNumber() ? value.asString("") : field.money() ? reader.money(value) : reader.editable(value);
    }

    private static List<ViewNode.ViewOption> options(FormField field, JsonNode value, String id) {
        Set<String> chosen = new HashSet<>();
        if (value.isArray()) {
            value.forEach(item -> chosen.add(item.asString("")));
        } else {
            chosen.add(value.asString(""));
        }
        List<ViewNode.ViewOption> options = new ArrayList<>();
        for (FormOption option : field.options()) {
            String optionId = options.isEmpty() ? id : id + "-" + options.size();
            options.add(
                    new ViewNode.ViewOption(optionId, option.value(), option.label(), chosen.contains(option.value())));
        }
        return options;
    }

    private List<FormDocument> documents(FormField field, JsonNode value) {
        List<FormDocument> documents = new ArrayList<>();
        if (field.type() == FieldType.FILES && value.isArray()) {
            value.forEach(id -> documents.add(reader.documents().get(id.asString(""))));
        }
        return documents;
    }
}
