package org.hito.modelling.comparison;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;

/**
 * Converts a form to an {@link Outline}, so that two versions can be compared. A question is identified by its key, because
 * its answers are stored under that key.
 */
final class FormOutline {

    private static final Set<String> IGNORED = Set.of(
            "id",
            "key",
            "path",
            "components",
            "layout",
            "exporter",
            "executionPlatform",
            "executionPlatformVersion",
            "schemaVersion");

    /** Editors save these switches even if they are off. */
    private static final Set<String> OFF_BY_DEFAULT = Set.of("readonly", "disabled", "searchable", "multiple");

    private static final Pattern LONG_TEXT = Pattern.compile("(?s)^(.{60}).+");

    private record Field(String id, String parent, JsonNode json) {}

    private final JsonNode form;
    private final String textKey;
    private final ComparisonTexts comparisonTexts;
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Map<String, String> labels = new HashMap<>();

    FormOutline(String file, byte[] content, ComparisonTexts comparisonTexts) {
        this.form = JsonMapper.shared().readTree(content);
        this.textKey = textKey(file);
        this.comparisonTexts = comparisonTexts;
        collect(form, "", "");
    }

    static String textKey(String file) {
        return file.replaceAll("^forms/|\\.form$", "").replace('/', '.');
    }

    String title() {
        return comparisonTexts.translate(textKey, first(form, "title", "id"));
    }

    /** The labels of questions by {@code key}, and of their options by {@code key.VALUE}. */
    Map<String, String> labels() {
        return labels;
    }

    Outline outline() {
        OutlineElement root = new OutlineElement("", comparisonTexts.text("kind.form"), comparisonTexts.quote(title()));
        putAll(root, "", form);
        root.properties().remove("type");
        List<OutlineElement> sequence = fields.values().stream().map(this::part).toList();
        return new Outline(
                root.kind() + " " + root.name(),
                Stream.concat(Stream.of(root), sequence.stream()).toList(),
                sequence);
    }

    private void collect(JsonNode container, String parent, String prefix) {
        for (JsonNode json : container.path("components")) {
            String key = prefix + first(json, "key", "path", "id");
            String id = key.isEmpty() || fields.containsKey(key) ? key + "#" + fields.size() : key;
            fields.put(id, new Field(id, parent, json));
            String excerpt = LONG_TEXT.matcher(first(json, "text", "key", "id")).replaceFirst("$1…");
            String label = first(json, "dateLabel", "label");
            addLabel(id, label.isEmpty() ? excerpt : label);
            json.path("values").forEach(it -> addLabel(id + "." + first(it, "value"), first(it, "label")));
            collect(json, id, first(json, "path").isEmpty() ? prefix : id + ".");
        }
    }

    private void addLabel(String id, String spanish) {
        labels.put(id, comparisonTexts.translate(textKey + "." + id, spanish));
    }

    private OutlineElement part(Field field) {
        boolean question = field.json.has("key");
        String kind = question ? "question" : field.json.has("components") ? "section" : "text";
        OutlineElement outlineElement =
                new OutlineElement(field.id, comparisonTexts.text("kind." + kind), name(field.id));
        putAll(outlineElement, "", field.json);
        if (question && !outlineElement.properties().containsKey("validate.required")) {
            put(outlineElement, "validate.required", BooleanNode.FALSE);
        }
        outlineElement.put("parent", comparisonTexts.label("parent"), field.parent, name(field.parent));
        return outlineElement;
    }

    private String name(String id) {
        return comparisonTexts.quote(labels.getOrDefault(id, id));
    }

    private void putAll(OutlineElement outlineElement, String prefix, JsonNode object) {
        object.properties().forEach(it -> put(outlineElement, prefix + it.getKey(), it.getValue()));
    }

    private void put(OutlineElement outlineElement, String key, JsonNode json) {
        if (IGNORED.contains(key) || json.isNull() || OFF_BY_DEFAULT.contains(key) && json.equals(BooleanNode.FALSE)) {
            return;
        }
        if (json.isObject()) {
            putAll(outlineElement, key + ".", json);
        } else if (key.equals("values")) {
            outlineElement.put(
                    key,
                    comparisonTexts.label(key),
                    options(json, it -> first(it, "label") + " (" + first(it, "value") + ")"),
                    options(json, it -> first(it, "label")));
        } else {
            String value = json.isString() ? json.stringValue() : json.toString();
            outlineElement.put(key, comparisonTexts.label(key), value, describe(key, value));
        }
    }

    private String describe(String key, String value) {
        return switch (key) {
            case "type" -> comparisonTexts.textOr("field." + value, value);
            case "conditional.hide" -> new ExpressionDescriber(comparisonTexts).condition(value, labels);
            default -> comparisonTexts.value(value);
        };
    }

    private static String options(JsonNode options, Function<JsonNode, String> text) {
        return options.valueStream().map(text).collect(Collectors.joining("\n"));
    }

    /** The first of these properties that is not empty. */
    private static String first(JsonNode json, String... properties) {
        return Stream.of(properties)
                .map(json::path)
                .filter(it -> it.isValueNode() && !it.isNull())
                .map(JsonNode::asString)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse("");
    }
}
