package org.hito.journey;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finds the changes to an OpenAPI document that break a client of an earlier one. Nothing may be removed or renamed. Requests must still
 * be accepted: nothing is newly required and no option is gone. Responses must still be readable: types stay, required fields stay, and
 * enums gain no values.
 *
 * <p>A more exact description is not a break: a real content type for a wildcard, named fields for a map, single parameters for an object
 * parameter, and nullable fields if the earlier document marked none.
 */
final class OpenApiBreakingChanges {

    private final JsonNode released;
    private final JsonNode current;
    private final boolean releaseDeclaresNulls;
    private final Set<String> found = new TreeSet<>();
    private final Set<List<Object>> compared = new HashSet<>();

    private OpenApiBreakingChanges(JsonNode released, JsonNode current) {
        this.released = released;
        this.current = current;
        releaseDeclaresNulls = released.path("components").toString().contains("\"null\"");
    }

    static Set<String> between(JsonNode released, JsonNode current) {
        OpenApiBreakingChanges breaks = new OpenApiBreakingChanges(released, current);
        released.path("paths").properties().forEach(path -> path.getValue()
                .properties()
                .forEach(method -> breaks.operation(path.getKey(), method.getKey(), method.getValue())));
        return breaks.found;
    }

    private void operation(String path, String method, JsonNode before) {
        String place = method.toUpperCase(Locale.ROOT) + " " + path;
        JsonNode now = current.path("paths").path(path).path(method);
        if (isThere(now, place)) {
            if (!before.path("operationId").equals(now.path("operationId"))) {
                found.add(place + " has another operation id: " + now.path("operationId"));
            }
            parameters(place, parameters(released, before), parameters(current, now));
            required(place + " body", before.path("requestBody"), now.path("requestBody"));
            contents(place + " takes", before.path("requestBody"), now.path("requestBody"), true);
            for (Map.Entry<String, JsonNode> answer : before.path("responses").properties()) {
                JsonNode same = now.path("responses").path(answer.getKey());
                boolean refusal = !answer.getKey().startsWith("2");
                // removing an error response breaks no client
                if (!(refusal && same.isMissingNode()) && isThere(same, place + " answers " + answer.getKey())) {
                    contents(place + " answers", answer.getValue(), same, false);
                }
            }
        }
    }

    /** The parameters as they are sent: an object is one parameter for each field, and a file is part of the body. */
    private static Map<String, JsonNode> parameters(JsonNode document, JsonNode operation) {
        Map<String, JsonNode> sent = new HashMap<>();
        for (JsonNode declared : operation.path("parameters")) {
            JsonNode parameter = resolved(document, declared);
            String in = parameter.path("in").asString() + " ";
            JsonNode schema = resolved(document, parameter.path("schema"));
            if (schema.has("properties")) {
                schema.path("properties")
                        .forEachEntry((name, field) -> sent.put(
                                in + name, JsonNodeFactory.instance.objectNode().set("schema", field)));
            } else if (!schema.findValuesAsString("format").contains("binary")) {
                sent.put(in + parameter.path("name").asString(), parameter);
            }
        }
        return sent;
    }

    private void parameters(String place, Map<String, JsonNode> before, Map<String, JsonNode> now) {
        JsonNode none = released.path("none");
        now.forEach((name, it) -> required(place + " " + name, before.getOrDefault(name, none), it));
        before.forEach((name, it) -> {
            JsonNode same = now.getOrDefault(name, none);
            if (isThere(same, place + " " + name)) {
                schema(place + " " + name, it.path("schema"), same.path("schema"), true);
            }
        });
    }

    private void required(String place, JsonNode before, JsonNode now) {
        if (now.path("required").asBoolean(false) && !before.path("required").asBoolean(false)) {
            found.add(place + " is newly required");
        }
    }

    private void contents(String place, JsonNode before, JsonNode now, boolean sent) {
        before.path("content").properties().forEach(type -> {
            JsonNode schema = type.getValue().path("schema");
            JsonNode content = now.path("content");
            JsonNode same = content.path(type.getKey());
            if (same.isMissingNode() && type.getKey().equals("*/*") && !sent) {
                // The wildcard stood for JSON, except for files and plain text.
                same = values(schema, "type").contains("string")
                        ? content.valueStream().findFirst().orElse(same)
                        : content.path("application/json");
            }
            if (isThere(same, place + " " + type.getKey()) && !(isFile(schema) && isFile(same.path("schema")))) {
                schema(place, schema, same.path("schema"), sent);
            }
        });
    }

    private static boolean isFile(JsonNode schema) {
        return Set.of("byte", "binary").contains(schema.path("format").asString(""));
    }

    private void schema(String place, JsonNode before, JsonNode now, boolean sent) {
        if (releaseDeclaresNulls && isNullable(sent ? before : now) && !isNullable(sent ? now : before)) {
            found.add(place + (sent ? " no longer accepts null" : " may be null now"));
        }
        nonNullSchema(place, withoutNull(before), withoutNull(now), sent);
    }

    private static boolean isNullable(JsonNode schema) {
        return isNullableReference(schema) || schema.path("type").toString().contains("null");
    }

    private static boolean isNullableReference(JsonNode schema) {
        return schema.path("anyOf").size() == 2 && isNullable(schema.at("/anyOf/1"));
    }

    private static JsonNode withoutNull(JsonNode schema) {
        return isNullableReference(schema) ? schema.at("/anyOf/0") : schema;
    }

    private void nonNullSchema(String place, JsonNode was, JsonNode is, boolean sent) {
        if (was.has("$ref") && !compared.add(List.of(was, is, sent))) {
            return;
        }
        JsonNode before = resolved(released, was);
        JsonNode now = resolved(current, is);
        // every value that the narrow schema accepts must be valid in the wide one
        JsonNode narrow = sent ? before : now;
        JsonNode wide = sent ? now : before;
        for (String word : List.of("type", "format")) {
            if (wide.has(word) && !values(wide, word).equals(values(narrow, word))) {
                found.add(place + " has another " + word + ": " + now.path(word) + " for " + before.path(word));
            }
        }
        if (wide.has("enum") && !(narrow.has("enum") && values(wide, "enum").containsAll(values(narrow, "enum")))) {
            found.add(place + " has other options: " + now.path("enum") + " for " + before.path("enum"));
        }
        Set<String> required = values(wide, "required");
        required.removeAll(values(narrow, "required"));
        required.forEach(it -> found.add(place + "." + it + (sent ? " is newly required" : " may be missing now")));
        before.path("properties").properties().forEach(it -> {
            String field = place + "." + it.getKey();
            JsonNode same = now.path("properties").path(it.getKey());
            if (isThere(same, field)) {
                schema(field, it.getValue(), same, sent);
            }
        });
        for (String part : List.of("items", "additionalProperties")) {
            if (wide.path(part).asBoolean(false)) {
                continue; // any further field is allowed
            }
            if (!sent && before.has(part) && now.has("properties") && !now.has(part)) {
                now.path("properties")
                        .forEachEntry((name, it) -> schema(place + "." + name, before.path(part), it, false));
            } else if (wide.has(part) && isThere(narrow.path(part), place + " " + part)) {
                schema(place + "[]", before.path(part), now.path(part), sent);
            }
        }
    }

    private static JsonNode resolved(JsonNode document, JsonNode schema) {
        return schema.has("$ref") ? document.at(schema.path("$ref").asString().substring(1)) : schema;
    }

    /** The value or values of a keyword, without null. */
    private static Set<String> values(JsonNode schema, String word) {
        JsonNode value = schema.path(word);
        return (value.isString() ? Stream.of(value) : value.valueStream())
                .filter(it -> !it.isNull())
                .map(JsonNode::asString)
                .filter(it -> !it.equals("null"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isThere(JsonNode node, String place) {
        if (node.isMissingNode()) {
            found.add(place + " is gone");
        }
        return !node.isMissingNode();
    }
}
