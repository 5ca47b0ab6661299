package org.hito.journey;

import java.time.Clock;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.feel.FeelEngine;
import org.hito.testing.TestClock;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers a form from its schema alone, as an outside client would: the first option of every choice, today, plausible texts
 * and numbers within the stated limits, initial data kept, read-only cells left out.
 */
public class SchemaFiller {

    /** Overrides the answers that the schema suggests. */
    public interface Choices {

        /**
         * @param list the path of the list that the field is in, or an empty text
         * @return null for the initial value, or else the answer that the schema suggests
         */
        @Nullable
        JsonNode of(JsonNode field, JsonNode initial, String list, int row);
    }

    private static final String PLAUSIBLE = "Respuesta verosímil de quien conoce la región. ";

    private static final FeelEngine FEEL = new FeelEngine.Builder().build();

    private final JsonMapper json = JsonMapper.shared();
    private final Supplier<String> upload;
    private final Choices choices;
    private final Clock clock;

    /** @param told fixed answers by key, such as {@code vote} */
    SchemaFiller(Supplier<String> upload, Map<String, JsonNode> told) {
        this(upload, told, TestClock.running());
    }

    /** @param clock the application's clock, if it is set to another day */
    SchemaFiller(Supplier<String> upload, Map<String, JsonNode> told, Clock clock) {
        this(upload, (field, initial, list, row) -> told.get(field.path("key").asString()), clock);
    }

    public SchemaFiller(Supplier<String> upload, Choices choices, Clock clock) {
        this.upload = upload;
        this.choices = choices;
        this.clock = clock;
    }

    public ObjectNode fill(JsonNode form) {
        return level(form.path("schema").path("components"), form.path("data"), "", 0);
    }

    private ObjectNode level(JsonNode components, JsonNode initial, String list, int row) {
        ObjectNode data = json.createObjectNode();
        Map<String, Object> seen = new HashMap<>();
        answer(components, initial, data, seen, list, row);
        return data;
    }

    private void answer(
            JsonNode components, JsonNode initial, ObjectNode data, Map<String, Object> seen, String list, int row) {
        for (JsonNode component : components) {
            String key = component.path("key").asString("");
            if (hidden(component, seen)) {
                continue;
            }
            if (component.path("type").asString().equals("group")) {
                answer(component.path("components"), initial, data, seen, list, row);
            } else if (component.path("type").asString().equals("dynamiclist")) {
                String path = component.path("path").asString();
                data.set(path, rows(component, initial.path(path)));
            } else if (!key.isEmpty()) {
                JsonNode given = initial.path(key);
                if (component.path("readonly").asBoolean(false)) {
                    seen.put(key, plain(given));
                    continue;
                }
                JsonNode chosen = choices.of(component, given, list, row);
                JsonNode value = chosen != null ? chosen : present(given) ? given : invent(component);
                data.set(key, value);
                seen.put(key, plain(value));
            }
        }
    }

    private ArrayNode rows(JsonNode list, JsonNode initial) {
        ArrayNode rows = json.createArrayNode();
        boolean fixedRows = initial.isArray() && !list.path("allowAddRemove").asBoolean(true);
        int wanted = Math.max(fixedRows ? 0 : list.path("defaultRepetitions").asInt(1), initial.size());
        for (int i = 0; i < wanted; i++) {
            rows.add(level(
                    list.path("components"), initial.path(i), list.path("path").asString(), i));
        }
        return rows;
    }

    private boolean hidden(JsonNode component, Map<String, Object> seen) {
        String condition = component.path("conditional").path("hide").asString("");
        if (condition.isEmpty()) {
            return false;
        }
        var result = FEEL.evalExpression(condition.substring(1), new HashMap<>(seen));
        return result.isRight() && Boolean.TRUE.equals(result.toOption().get());
    }

    private JsonNode invent(JsonNode component) {
        JsonNode rule = component.path("validate");
        return switch (component.path("type").asString()) {
            case "textfield", "textarea" -> json.getNodeFactory().stringNode(text(component, rule));
            case "number" ->
                rule.has("min") ? rule.get("min") : json.getNodeFactory().numberNode(1);
            case "datetime" ->
                json.getNodeFactory()
                        .stringNode(
                                LocalDate.now(clock.withZone(TestClock.ZONE)).toString());
            case "select", "radio" -> first(component).orElse(json.nullNode());
            case "checklist", "taglist" -> {
                ArrayNode chosen = json.createArrayNode();
                first(component).ifPresent(chosen::add);
                yield chosen;
            }
            case "checkbox" -> json.getNodeFactory().booleanNode(true);
            case "filepicker" -> json.createArrayNode().add(upload.get());
            default -> throw new IllegalStateException("Unknown type in a schema: " + component);
        };
    }

    private static Optional<JsonNode> first(JsonNode component) {
        return Optional.ofNullable(component.path("values").get(0)).map(it -> it.path("value"));
    }

    private static String text(JsonNode component, JsonNode rule) {
        if (rule.has("pattern")) {
            return component.path("properties").path("example").asString();
        }
        int longest = rule.path("maxLength").asInt(200);
        String text = PLAUSIBLE
                .repeat(Math.max(1, rule.path("minLength").asInt(0) / PLAUSIBLE.length() + 1))
                .strip();
        return text.substring(0, Math.min(longest, text.length()));
    }

    private static boolean present(JsonNode node) {
        return !node.isMissingNode() && !node.isNull();
    }

    private static Object plain(JsonNode node) {
        return node.isBoolean() ? node.asBoolean() : node.isNumber() ? node.numberValue() : node.asString("");
    }
}
