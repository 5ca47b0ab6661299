package org.hito.modelling.editor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.hito.form.FieldType;
import org.hito.platform.problem.NotFound;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A Camunda form as mutable JSON. */
final class FormJson {

    private final ObjectNode root;

    private FormJson(ObjectNode root) {
        this.root = root;
    }

    static FormJson create(String id, String title) {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("title", title)
                .put("id", id)
                .put("type", "default")
                .put("executionPlatform", "Camunda Platform")
                .put("executionPlatformVersion", "7.24.0")
                .put("schemaVersion", 18);
        root.putArray("components");
        return new FormJson(root);
    }

    static FormJson parse(byte[] content) {
        try {
            if (JsonMapper.shared().readTree(content) instanceof ObjectNode root) {
                return new FormJson(root);
            }
            throw new UnreadableFile();
        } catch (JacksonException malformed) {
            throw new UnreadableFile();
        }
    }

    String title() {
        return root.path("title").asString("");
    }

    ObjectNode add(FieldType type, String key, String label, boolean required) {
        ObjectNode field = end().withArrayProperty("components")
                .addObject()
                .put("type", type.camundaName())
                .put("id", "Field_" + key)
                .put("key", key);
        if (type == FieldType.DATE) {
            field.put("subtype", "date");
        } else if (type == FieldType.NUMBER) {
            // With more decimals, 500.000 would be read as 500.
            field.put("decimalDigits", 2);
        }
        field.put(labelAttribute(field), label).putObject("validate").put("required", required);
        return field;
    }

    void add(ObjectNode field) {
        end().withArrayProperty("components").add(field);
    }

    /** A form that consists of groups may be shown in steps, so a new question joins the last group. */
    private ObjectNode end() {
        JsonNode components = root.path("components");
        boolean grouped = components.valueStream().noneMatch(it -> it.has("key") || it.has("path"));
        return grouped
                        && components.path(components.size() - 1) instanceof ObjectNode last
                        && last.has("components")
                        && !last.has("conditional")
                        && !last.path("readonly").asBoolean(false)
                        && !last.path("properties").has("folded")
                ? last
                : root;
    }

    /** A value for a new option of the field. */
    static String freeValue(JsonNode field, String label) {
        List<String> taken = field.path("values").findValuesAsString("value");
        return Identifiers.unique(
                Identifiers.kebabCase(label).replace('-', '_').toUpperCase(Locale.ROOT), taken::contains);
    }

    /** The components that hold an answer, by their dotted paths. */
    Map<String, ObjectNode> questions() {
        Map<String, ObjectNode> questions = new LinkedHashMap<>();
        collect(root, "", questions);
        return questions;
    }

    ObjectNode question(String path) {
        return Optional.ofNullable(questions().get(path)).orElseThrow(() -> new NotFound("problem.not-found"));
    }

    static String labelAttribute(JsonNode field) {
        return field.path("type").asString("").equals(FieldType.DATE.camundaName()) ? "dateLabel" : "label";
    }

    static String label(JsonNode field) {
        return field.path(labelAttribute(field)).asString(field.path("label").asString(""));
    }

    byte[] bytes() {
        return (root.toPrettyString() + "\n").getBytes(UTF_8);
    }

    private static void collect(JsonNode parent, String prefix, Map<String, ObjectNode> questions) {
        for (JsonNode component : parent.path("components")) {
            String key = component.path("key").asString(component.path("path").asString(""));
            if (!key.isEmpty() && component instanceof ObjectNode question) {
                questions.put(prefix + key, question);
            }
            collect(component, key.isEmpty() ? prefix : prefix + key + ".", questions);
        }
    }
}
