package org.hito.form;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An immutable form definition in the supported subset of Camunda Forms, both as the JSON that clients get and as typed
 * fields.
 */
public final class FormSchema {
    /**
     * An extra text field that can be added to any form.
     *
     * @param key the answer's key; no form may use it
     * @param part the label of the group that contains it
     */
    public record ExtraQuestion(String key, String part, String label, String help, boolean required) {}

    private static final String ROW_NUMBER = "\\[\\d+]";

    private final String module;
    private final ObjectNode json;
    private final List<FormField> fields;

    private FormSchema(String module, ObjectNode json) {
        this.module = module;
        this.json = json;
        this.fields = FieldReader.fields(json.path("components"));
    }

    /**
     * Parses a form. The last folder of {@code file} is the module that owns it, as in {@code forms/creation/x.form}.
     *
     * @throws UnsupportedFormSchemaException listing everything that is not supported
     */
    public static FormSchema read(String file, String json) {
        ObjectNode form = FormSchemaValidator.verified(file, json);
        SchemaEdits.addDefaults(form);
        ReleasedForms.addRowProperties(form);
        String[] folders = file.replace('\\', '/').split("/");
        return new FormSchema(folders.length > 1 ? folders[folders.length - 2] : "", form);
    }

    public String id() {
        return json.path("id").asString("");
    }

    public String title() {
        return json.path("title").asString("");
    }

    /** The same form with this title. */
    public FormSchema titled(String title) {
        return new FormSchema(module, json().put("title", title));
    }

    /** Returns a copy of the complete schema, as clients get it. */
    public ObjectNode json() {
        return json.deepCopy();
    }

    public List<FormField> fields() {
        return fields;
    }

    /** Its fields and lists, also those inside groups and lists, in order. */
    public Stream<FormField> allFields() {
        return all(fields).filter(FormField::hasKey);
    }

    private static Stream<FormField> all(List<FormField> fields) {
        return fields.stream().flatMap(it -> Stream.concat(Stream.of(it), all(it.children())));
    }

    /** The lists that users can edit. */
    public List<FormField> lists() {
        return allFields()
                .filter(it -> it.type() == FieldType.LIST && !it.readonly())
                .toList();
    }

    /** Whether it is filled in step by step. */
    public boolean inSteps() {
        return fields.stream().anyMatch(it -> it.properties().containsKey(FormSchemaValidator.STEP));
    }

    /** Returns the field at a path of keys. Row numbers ({@code actors[2].name}) are ignored. */
    public Optional<FormField> field(String path) {
        return find(fields, path.replaceAll(ROW_NUMBER, ""));
    }

    private static Optional<FormField> find(List<FormField> among, String path) {
        for (FormField field : among) {
            if (field.path().equals(path)) {
                return Optional.of(field);
            }
            Optional<FormField> inside = find(field.children(), path);
            if (inside.isPresent()) {
                return inside;
            }
        }
        return Optional.empty();
    }

    /** A copy of the answers without those of the fields that they hide. */
    public ObjectNode withoutHidden(ObjectNode answers, ObjectNode initial) {
        ObjectNode shown = answers.deepCopy();
        dropHidden(shown, initial);
        return shown;
    }

    /** The same, in these answers themselves. */
    public void dropHidden(ObjectNode answers, ObjectNode initial) {
        FieldVisibility.dropHidden(fields(), answers, initial);
    }

    /** Returns a copy with the title, labels, help and texts translated where a translation exists. */
    public FormSchema localised(FormTexts texts) {
        ObjectNode copy = json();
        String prefix = module + "." + id();
        texts.text(prefix).ifPresent(title -> copy.put("title", title));
        SchemaEdits.localise(copy.path("components"), prefix + ".", texts);
        return new FormSchema(module, copy);
    }

    /** Returns a copy in which each choice with a {@code valuesKey} offers the map's options for that key. */
    public FormSchema withOptions(Map<String, List<FormOption>> byValuesKey) {
        if (byValuesKey.isEmpty()) {
            return this;
        }
        ObjectNode copy = json();
        SchemaEdits.offer(copy.path("components"), byValuesKey);
        return new FormSchema(module, copy);
    }

    /** Returns a copy with this currency on the amounts whose currency depends on the form's subject. */
    public FormSchema inCurrency(String code) {
        ObjectNode copy = json();
        SchemaEdits.setCurrency(copy.path("components"), code);
        return new FormSchema(module, copy);
    }

    /** The same form with all its numbers in this unit. */
    public FormSchema inUnit(String unit) {
        ObjectNode copy = json();
        SchemaEdits.setUnit(copy.path("components"), unit);
        return new FormSchema(module, copy);
    }

    /**
     * The same form with a number whose unit or currency depends on a choice.
     *
     * @param units by option value
     */
    public FormSchema withUnits(String path, String choice, Map<String, String> units) {
        ObjectNode copy = json();
        ObjectNode properties = component(copy, path).withObjectProperty("properties");
        if (Set.copyOf(units.values()).size() == 1) {
            properties.put(
                    properties.has(FormField.CURRENCY) ? FormField.CURRENCY : FormField.UNIT,
                    units.values().iterator().next());
        } else {
            properties.put(FormField.UNIT_CHOICE, choice);
            units.forEach((option, unit) -> properties.put(FormField.UNIT_OF_OPTION + option, unit));
        }
        return new FormSchema(module, copy);
    }

    /** Returns a copy in which these options replace those of a choice. */
    public FormSchema withChoice(String path, List<FormOption> options) {
        ObjectNode copy = json();
        SchemaEdits.offer(component(copy, path), options);
        return new FormSchema(module, copy);
    }

    /** Returns a copy that marks these values of a choice as forbidden by a rule. They are not among its options. */
    public FormSchema rulingOut(String path, Collection<String> values) {
        if (values.isEmpty()) {
            return this;
        }
        ObjectNode copy = json();
        ObjectNode choice = component(copy, path);
        ObjectNode properties =
                choice.path("properties") instanceof ObjectNode known ? known : choice.putObject("properties");
        properties.put(FormField.RULED_OUT, String.join(" ", new TreeSet<>(values)));
        return new FormSchema(module, copy);
    }

    /** Returns a copy with a default value in a field, which users may change. */
    public FormSchema withDefault(String path, JsonNode answer) {
        ObjectNode copy = json();
        component(copy, path).set("defaultValue", answer);
        return new FormSchema(module, copy);
    }

    /** Returns a copy in which these fields are read-only. */
    public FormSchema withReadOnly(Collection<String> paths) {
        ObjectNode copy = json();
        paths.forEach(path -> component(copy, path).put("readonly", true));
        return new FormSchema(module, copy);
    }

    /** Returns a copy with a different label on a field. */
    public FormSchema withLabel(String path, String text) {
        ObjectNode copy = json();
        component(copy, path).put("label", text);
        return new FormSchema(module, copy);
    }

    /** Returns a copy with a different help text on a field, for help that depends on the form's subject. */
    public FormSchema withHelp(String path, String text) {
        ObjectNode copy = json();
        component(copy, path).put("description", text);
        return new FormSchema(module, copy);
    }

    /** Returns a copy with another example of a text that fits the field's pattern. */
    public FormSchema withExample(String path, String example) {
        ObjectNode copy = json();
        component(copy, path).withObjectProperty("properties").put("example", example);
        return new FormSchema(module, copy);
    }

    /** Returns a copy with other Markdown in the text block that has this id. */
    public FormSchema withText(String id, String markdown) {
        ObjectNode copy = json();
        component(copy, id).put("text", markdown);
        return new FormSchema(module, copy);
    }

    /** The same form with a field that stays in view, but need not be answered. The help must say when. */
    public FormSchema allowingEmpty(String path) {
        if (field(path).filter(FormField::required).isEmpty()) {
            return this;
        }
        ObjectNode copy = json();
        component(copy, path).withObjectProperty("validate").remove("required");
        return new FormSchema(module, copy).conditionallyRequiring(path);
    }

    /** The same form with a field that is required for some answers only. The help must say for which. */
    public FormSchema conditionallyRequiring(String path) {
        if (field(path).isEmpty()) {
            return this;
        }
        ObjectNode copy = json();
        component(copy, path).withObjectProperty("properties").put(FormField.CONDITIONALLY_REQUIRED, "true");
        return new FormSchema(module, copy);
    }

    /** The same form with a field that the page shows only while a date beside it is in one of these years. The API always accepts it. */
    public FormSchema showingInYears(String path, Collection<Integer> years) {
        if (field(path).isEmpty()) {
            return this;
        }
        ObjectNode copy = json();
        component(copy, path)
                .withObjectProperty("properties")
                .put(FormField.CONDITIONALLY_REQUIRED, "true")
                .put(
                        FormField.SHOWN_IN_YEARS,
                        years.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        return new FormSchema(module, copy);
    }

    /** Returns a copy in which a number accepts the given number of decimals. */
    public FormSchema withDecimals(String path, int decimals) {
        ObjectNode copy = json();
        component(copy, path).put("decimalDigits", decimals);
        return new FormSchema(module, copy);
    }

    /** The same form with a field that is hidden while the condition holds. */
    public FormSchema hiding(String path, String condition) {
        ObjectNode copy = json();
        component(copy, path).putObject("conditional").put("hide", condition);
        return new FormSchema(module, copy);
    }

    /** The same form without these fields, and without groups that are left empty. Paths that the form does not have are ignored. */
    public FormSchema without(String... paths) {
        ObjectNode copy = json();
        for (String path : paths) {
            SchemaEdits.component(copy.path("components"), "", path).ifPresent(field -> remove(copy, field));
        }
        return new FormSchema(module, copy);
    }

    /** The same form with only these fields, in this order and without their groups. */
    public FormSchema only(Collection<String> paths) {
        ObjectNode copy = json();
        JsonNode all = copy.path("components");
        ArrayNode kept = copy.putArray("components");
        paths.forEach(path -> SchemaEdits.component(all, "", path).ifPresent(kept::add));
        return new FormSchema(module, copy);
    }

    /** The same form for correcting stored values. It has no introduction, and accepts a stored value that is empty or too long. */
    public FormSchema correcting(ObjectNode stored) {
        ObjectNode copy = json();
        SchemaEdits.relaxForStoredValues((ArrayNode) copy.path("components"), stored);
        return new FormSchema(module, copy);
    }

    private static void remove(JsonNode parent, JsonNode field) {
        if (parent.path("components") instanceof ArrayNode children) {
            children.removeIf(field::equals);
            children.forEach(child -> remove(child, field));
            children.removeIf(child -> child.path("components") instanceof ArrayNode inner && inner.isEmpty());
        }
    }

    /** Returns a copy with an extra text field in its own group: first if it is required, and otherwise last. */
    public FormSchema withExtraQuestion(ExtraQuestion question) {
        ObjectNode copy = json();
        ArrayNode components = (ArrayNode) copy.path("components");
        ObjectNode part = components
                .insertObject(question.required() ? 0 : components.size())
                .put("type", "group")
                .put("id", "Field_Group_" + question.key())
                .put("label", question.part());
        if (inSteps()) {
            part.putObject("properties").put(FormSchemaValidator.STEP, "true");
        }
        ObjectNode text = part.putArray("components")
                .addObject()
                .put("type", "textarea")
                .put("id", "Field_" + question.key())
                .put("key", question.key())
                .put("label", question.label())
                .put("description", question.help());
        text.putObject("validate").put("required", question.required()).put("maxLength", SchemaEdits.TEXTAREA_LENGTH);
        return new FormSchema(module, copy);
    }

    /** Returns a copy that asks for a positive amount. If the form lacks the field, it comes last. */
    public FormSchema withAmount(String key, String label, String currency, boolean required) {
        ObjectNode copy = json();
        if (field(key).isEmpty()) {
            ObjectNode added = copy.withArrayProperty("components").addObject();
            added.put("type", "number")
                    .put("id", "Field_" + key)
                    .put("key", key)
                    .put("label", label)
                    .put("decimalDigits", 2);
            added.putObject("properties").put(FormField.CURRENCY, currency);
        }
        component(copy, key)
                .withObjectProperty("validate")
                .put("required", required)
                .put("min", 1)
                .put("max", 1_000_000_000_000L);
        return new FormSchema(module, copy);
    }

    /** Returns a copy with an optional checklist after all other fields. */
    public FormSchema withChecklist(String key, String label, List<FormOption> options) {
        ObjectNode copy = json();
        ObjectNode checklist = ((ArrayNode) copy.path("components"))
                .addObject()
                .put("type", "checklist")
                .put("id", "Field_" + key)
                .put("key", key)
                .put("label", label);
        SchemaEdits.offer(checklist, options);
        return new FormSchema(module, copy);
    }

    /**
     * The same form with a copy of a field, without its help, in each row of a list. A row that has the key stays as it is.
     *
     * @param hide the condition on the row that hides the copy
     */
    public FormSchema withCopyInRows(String key, String list, String hide) {
        if (field(key).isEmpty() || field(list + "." + key).isPresent()) {
            return this;
        }
        ObjectNode copy = json();
        ObjectNode field = component(copy, key).deepCopy();
        field.findParents("id")
                .forEach(it -> ((ObjectNode) it).put("id", it.path("id").asString("") + "_" + list));
        field.findParents("layout").forEach(it -> ((ObjectNode) it).remove("layout"));
        field.remove("description");
        field.putObject("conditional").put("hide", hide);
        component(copy, list).withArrayProperty("components").add(field);
        return new FormSchema(module, copy);
    }

    /** The same form with a field directly after another. Nothing moves if either is inside a group. */
    public FormSchema movingAfter(String path, String other) {
        ObjectNode copy = json();
        ArrayNode components = (ArrayNode) copy.path("components");
        List<String> keys =
                components.valueStream().map(it -> it.path("key").asString("")).toList();
        int from = keys.indexOf(path);
        int after = keys.indexOf(other);
        if (after >= 0 && from > after) {
            components.insert(after + 1, components.remove(from));
        }
        return new FormSchema(module, copy);
    }

    private ObjectNode component(ObjectNode copy, String path) {
        return (ObjectNode) SchemaEdits.component(copy.path("components"), "", path)
                .orElseThrow(() -> new IllegalArgumentException("No field " + path + " in form " + id()));
    }

    /** Returns a copy in which a list starts with the given number of rows, such as the number in the initial data. */
    public FormSchema withRows(String listPath, int rows) {
        if (rows < 0 || rows > RowRule.MAX_ROWS) {
            throw new IllegalArgumentException("A list has 0 to " + RowRule.MAX_ROWS + " rows, not " + rows);
        }
        ObjectNode copy = json();
        component(copy, listPath).put("defaultRepetitions", rows);
        return new FormSchema(module, copy);
    }
}
