package org.hito.journey;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds the changes to an OpenAPI document that break a client of an earlier one. Nothing may be removed or renamed. Requests must still
 * be accepted: nothing is newly required. Responses must still be readable: types and required fields stay. Additions are no break,
 * including new values of an enum.
 *
 * <p>A change within a named schema is reported once, under that name.
 */
final class OpenApiBreakingChanges {

    private final JsonNode released;
    private final JsonNode current;
    private final Set<InterfaceBreak> found = new LinkedHashSet<>();
    private final Set<List<Object>> compared = new HashSet<>();

    private OpenApiBreakingChanges(JsonNode released, JsonNode current) {
        this.released = released;
        this.current = current;
    }

    static Set<InterfaceBreak> between(JsonNode released, JsonNode current) {
        OpenApiBreakingChanges breaks = new OpenApiBreakingChanges(released, current);
        released.path("paths")
                .forEachEntry((path, methods) ->
                        methods.forEachEntry((method, operation) -> breaks.operation(path, method, operation)));
        for (String name : released.at("/components/schemas").propertyNames()) {
            breaks.isPresent(current.at("/components/schemas").path(name), List.of(name));
        }
        return breaks.found;
    }

    private void operation(String path, String method, JsonNode before) {
        List<String> place = List.of(method.toUpperCase(Locale.ROOT) + " " + path);
        JsonNode now = current.path("paths").path(path).path(method);
        if (!isPresent(now, place)) {
            return;
        }
        if (!before.path("operationId").equals(now.path("operationId"))) {
            report(place, "has another operation id: " + now.path("operationId"));
        }
        parameters(place, parameters(released, before), parameters(current, now));
        required(place, before.path("requestBody"), now.path("requestBody"));
        contents(place, before.path("requestBody"), now.path("requestBody"), true);
        before.path("responses").forEachEntry((status, response) -> {
            JsonNode same = now.path("responses").path(status);
            // removing an error response breaks no client
            if (status.startsWith("2") ? isPresent(same, with(place, status)) : !same.isMissingNode()) {
                response(place, resolved(released, response), resolved(current, same));
            }
        });
    }

    private void response(List<String> place, JsonNode before, JsonNode now) {
        contents(place, before, now, false);
        for (String header : before.path("headers").propertyNames()) {
            isPresent(now.path("headers").path(header), List.of(header));
        }
    }

    private static Map<String, JsonNode> parameters(JsonNode document, JsonNode operation) {
        Map<String, JsonNode> byName = new HashMap<>();
        for (JsonNode declared : operation.path("parameters")) {
            JsonNode parameter = resolved(document, declared);
            byName.put(parameter.path("name").asString(), parameter);
        }
        return byName;
    }

    private void parameters(List<String> place, Map<String, JsonNode> before, Map<String, JsonNode> now) {
        JsonNode none = MissingNode.getInstance();
        now.forEach((name, it) -> required(with(place, name), before.getOrDefault(name, none), it));
        before.forEach((name, it) -> {
            JsonNode same = now.getOrDefault(name, none);
            if (isPresent(same, with(place, name))) {
                schema(with(place, name), it.path("schema"), same.path("schema"), true);
            }
        });
    }

    private void required(List<String> place, JsonNode before, JsonNode now) {
        if (now.path("required").asBoolean(false) && !before.path("required").asBoolean(false)) {
            report(place, "is newly required");
        }
    }

    private void contents(List<String> place, JsonNode before, JsonNode now, boolean sent) {
        before.path("content").forEachEntry((type, content) -> {
            JsonNode same = now.path("content").path(type);
            if (isPresent(same, with(place, type))) {
                schema(place, content.path("schema"), same.path("schema"), sent);
            }
        });
    }

    private void schema(List<String> place, JsonNode before, JsonNode now, boolean sent) {
        if (isNullable(sent ? before : now) && !isNullable(sent ? now : before)) {
            report(place, sent ? "no longer accepts null" : "may be null now");
        }
        JsonNode was = withoutNull(before);
        JsonNode is = withoutNull(now);
        if (!was.has("$ref")) {
            resolvedSchema(place, was, resolved(current, is), sent);
        } else if (compared.add(List.of(was, is, sent))) {
            String name = was.path("$ref").asString().replaceFirst(".*/", "");
            resolvedSchema(List.of(name), resolved(released, was), resolved(current, is), sent);
        }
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

    private void resolvedSchema(List<String> place, JsonNode before, JsonNode now, boolean sent) {
        // every value that the narrow schema accepts must be valid in the wide one
        JsonNode narrow = sent ? before : now;
        JsonNode wide = sent ? now : before;
        for (String word : List.of("type", "format")) {
            if (wide.has(word) && !values(wide, word).equals(values(narrow, word))) {
                report(place, "has another " + word + ": " + now.path(word) + " for " + before.path(word));
            }
        }
        options(place, before, now, sent);
        Set<String> required = values(wide, "required");
        required.removeAll(values(narrow, "required"));
        required.removeIf(it -> !now.path("properties").has(it));
        required.forEach(it -> report(with(place, it), sent ? "is newly required" : "may be missing now"));
        before.path("properties").forEachEntry((name, field) -> {
            JsonNode same = now.path("properties").path(name);
            if (isPresent(same, with(place, name))) {
                schema(with(place, name), field, same, sent);
            }
        });
        for (String part : List.of("items", "additionalProperties")) {
            boolean allowsAnything = !wide.has(part) || wide.path(part).asBoolean(false);
            if (!allowsAnything && isPresent(narrow.path(part), place)) {
                schema(place, before.path(part), now.path(part), sent);
            }
        }
    }

    private void options(List<String> place, JsonNode before, JsonNode now, boolean sent) {
        if (!now.has("enum")) {
            return;
        }
        if (sent && !before.has("enum")) {
            report(place, "takes only " + now.path("enum"));
        }
        Set<String> gone = values(before, "enum");
        gone.removeAll(values(now, "enum"));
        gone.forEach(option -> report(with(place, option), "is gone"));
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

    private static List<String> with(List<String> place, String name) {
        List<String> longer = new ArrayList<>(place);
        longer.add(name);
        return longer;
    }

    private boolean isPresent(JsonNode node, List<String> place) {
        if (node.isMissingNode()) {
            report(place, "is gone");
        }
        return !node.isMissingNode();
    }

    private void report(List<String> place, String change) {
        found.add(new InterfaceBreak(place, change));
    }
}
