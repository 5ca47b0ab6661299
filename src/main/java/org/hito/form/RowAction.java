package org.hito.form;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pressed form button that edits the form without submitting it: add, remove, restore or move a row, detach a document, or
 * refresh. {@link ParameterReader} restores a row, because its values are among the parameters.
 *
 * @param argument the id of the row or document
 */
record RowAction(String verb, String path, String argument) {
    private static final Pattern ON_FIELD = Pattern.compile("(?:add|settle):([\\w.\\[\\]]{1,300})");
    private static final Pattern ON_ROW =
            Pattern.compile("(?:remove|restore|up|down):([\\w.\\[\\]]{1,300}):(\\w{1,100})");
    private static final Pattern DETACH = Pattern.compile("detach:([\\w.\\[\\]]{1,300}):(.{1,100})");

    static Optional<RowAction> of(@Nullable String button) {
        if (button == null) {
            return Optional.empty();
        }
        if (button.equals("refresh")) {
            return Optional.of(new RowAction("refresh", "", ""));
        }
        for (Pattern pattern : new Pattern[] {ON_FIELD, ON_ROW, DETACH}) {
            Matcher matcher = pattern.matcher(button);
            if (matcher.matches()) {
                String argument = matcher.groupCount() > 1 ? matcher.group(2) : "";
                return Optional.of(new RowAction(button.substring(0, button.indexOf(':')), matcher.group(1), argument));
            }
        }
        return Optional.empty();
    }

    void apply(FormSchema schema, ObjectNode data) {
        FormField field = schema.field(path).orElse(null);
        if (field == null || field.readonly()) {
            return;
        }
        boolean rows = field.type() == FieldType.LIST && field.rowRule().addRemove();
        switch (verb) {
            case "add" -> {
                if (rows) {
                    add(data);
                }
            }
            case "remove", "up", "down" -> {
                if (rows && at(data, path) instanceof ArrayNode list) {
                    moveOrRemove(field, list);
                }
            }
            case "detach" -> {
                if (field.type() == FieldType.FILES && at(data, path) instanceof ArrayNode documents) {
                    documents.removeIf(id -> id.asString("").equals(argument));
                }
            }
            default -> {}
        }
    }

    private void moveOrRemove(FormField field, ArrayNode list) {
        int index = RowIds.rows(list).stream().map(RowIds::of).toList().indexOf(argument);
        if (index < 0) {
            return;
        }
        Map<Integer, JsonNode> numbered = RowNumbers.of(list);
        JsonNode row = list.remove(index);
        if (!verb.equals("remove")) {
            list.insert(verb.equals("up") ? index - 1 : index + 1, row);
        }
        RowNumbers.follow(field, numbered, list);
    }

    private void add(ObjectNode data) {
        int dot = path.lastIndexOf('.');
        JsonNode parent = dot < 0 ? data : at(data, path.substring(0, dot));
        String key = path.substring(dot + 1);
        if (parent instanceof ObjectNode object) {
            ArrayNode list = object.get(key) instanceof ArrayNode known ? known : object.putArray(key);
            if (list.size() < RowRule.MAX_ROWS) {
                list.addObject();
            }
        }
    }

    private static @Nullable JsonNode at(JsonNode data, String path) {
        JsonNode node = data;
        for (String step : path.replace("[", ".").replace("]", "").split("\\.")) {
            if (node == null) {
                return null;
            }
            boolean index = node.isArray() && step.matches("\\d{1,3}");
            node = index ? node.get(Integer.parseInt(step)) : node.get(step);
        }
        return node;
    }
}
