package org.hito.publication.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Validates JSON against {@code src/docs/community.schema.json}. It supports only the JSON Schema keywords used there, and
 * throws on any other instead of ignoring it.
 */
@Component
public class CommunitySchemaValidator {

    private static final Set<String> ONLY_TOLD = Set.of("$schema", "$id", "$defs", "title", "description");

    /** Loads the schema on first use, because most runs never need it. */
    private static final class SchemaHolder {

        private static final JsonNode SCHEMA = read();

        private static JsonNode read() {
            try (InputStream in = new ClassPathResource("publication/community.schema.json").getInputStream()) {
                return JsonMapper.shared().readTree(in);
            } catch (IOException missing) {
                throw new UncheckedIOException(missing);
            }
        }
    }

    /** Returns the violations with their paths; empty if the data are valid. */
    public List<String> violations(JsonNode data) {
        List<String> faults = new ArrayList<>();
        validate(SchemaHolder.SCHEMA, data, "$", faults);
        return faults;
    }

    private void validate(JsonNode rule, JsonNode data, String path, List<String> faults) {
        rule.properties().forEach(word -> {
            if (!ONLY_TOLD.contains(word.getKey()) && !satisfies(word.getKey(), word.getValue(), data, path, faults)) {
                faults.add(path + " " + word.getKey());
            }
        });
    }

    private boolean satisfies(String word, JsonNode value, JsonNode data, String path, List<String> faults) {
        return switch (word) {
            case "$ref" -> {
                validate(SchemaHolder.SCHEMA.at(value.asString().substring(1)), data, path, faults);
                yield true;
            }
            case "type" -> value.isArray() ? any(value, it -> is(it, data)) : is(value, data);
            case "const" -> value.equals(data);
            case "enum" -> any(value, data::equals);
            case "required" -> !data.isObject() || value.valueStream().allMatch(it -> data.has(it.asString()));
            case "properties" -> {
                value.properties().stream()
                        .filter(it -> data.has(it.getKey()))
                        .forEach(
                                it -> validate(it.getValue(), data.get(it.getKey()), path + "." + it.getKey(), faults));
                yield true;
            }
            case "items" -> {
                for (int i = 0; data.isArray() && i < data.size(); i++) {
                    validate(value, data.get(i), path + "[" + i + "]", faults);
                }
                yield true;
            }
            case "minItems" -> !data.isArray() || data.size() >= value.asInt();
            case "maxItems" -> !data.isArray() || data.size() <= value.asInt();
            case "minLength" -> !data.isString() || length(data) >= value.asInt();
            case "maxLength" -> !data.isString() || length(data) <= value.asInt();
            case "pattern" ->
                !data.isString()
                        || Pattern.compile(value.asString())
                                .matcher(data.asString())
                                .find();
            // A number outside the range of a double counts as too large, whatever its sign.
            case "minimum" -> !data.isNumber() || data.asDouble(Double.POSITIVE_INFINITY) >= value.doubleValue();
            case "maximum" -> !data.isNumber() || data.asDouble(Double.POSITIVE_INFINITY) <= value.doubleValue();
            default -> throw new IllegalStateException("The schema says " + word + ", which nobody here understands");
        };
    }

    private static int length(JsonNode text) {
        return text.asString().codePointCount(0, text.asString().length());
    }

    private static boolean any(JsonNode values, Predicate<JsonNode> fits) {
        return values.valueStream().anyMatch(fits);
    }

    private static boolean is(JsonNode type, JsonNode data) {
        return switch (type.asString()) {
            case "object" -> data.isObject();
            case "array" -> data.isArray();
            case "string" -> data.isString();
            case "number" -> data.isNumber();
            case "integer" -> data.isIntegralNumber();
            case "boolean" -> data.isBoolean();
            case "null" -> data.isNull();
            default -> throw new IllegalStateException("No type of JSON: " + type);
        };
    }
}
