package org.hito.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ids by which a page and its draft recognise a row after it has changed or moved. While a form is edited, a row holds its
 * id under {@link #KEY}. A program may send it there too. Validation drops ids, and {@link ListIds} stores them. A row that is carried
 * into a later form keeps its id.
 */
public final class RowIds {

    public static final String KEY = "_id";

    /** Prefix of the parameter with a row's id. The name of the row follows it. */
    public static final String PARAMETER = "_row.";

    private static final int LENGTH = 12;
    private static final Pattern VALID = Pattern.compile("[0-9a-f]{" + LENGTH + "}");

    private RowIds() {}

    /** Empty if the row has no id. */
    public static String of(JsonNode row) {
        return row.path(KEY).asString("");
    }

    /** Returns a copy of the answers without the ids of their rows. */
    public static ObjectNode removedFrom(ObjectNode answers) {
        ObjectNode plain = answers.deepCopy();
        List<JsonNode> rows = plain.findParents(KEY);
        rows.forEach(row -> ((ObjectNode) row).remove(KEY));
        return plain;
    }

    /** The rows in a list's answer, which may have any shape. */
    public static List<ObjectNode> rows(JsonNode list) {
        return list.isArray()
                ? list.valueStream()
                        .filter(JsonNode::isObject)
                        .map(ObjectNode.class::cast)
                        .toList()
                : List.of();
    }

    /** Gives each row that has no id of its own one that follows from its content. */
    public static void identify(List<ObjectNode> rows, Function<ObjectNode, String> content) {
        Set<String> taken = new HashSet<>();
        List<ObjectNode> unidentified = new ArrayList<>();
        for (ObjectNode row : rows) {
            if (of(row).isEmpty() || !taken.add(of(row))) {
                unidentified.add(row);
            }
        }
        for (ObjectNode row : unidentified) {
            String id = from(content.apply(row));
            while (!taken.add(id)) {
                id = from(id);
            }
            row.put(KEY, id);
        }
    }

    /** The id of a row that stands for this text. */
    public static String from(String text) {
        return fromHash(DigestUtils.sha256Hex(text));
    }

    private static String fromHash(String hash) {
        return hash.substring(0, LENGTH);
    }

    static String random() {
        return fromHash(UUID.randomUUID().toString().replace("-", ""));
    }

    static boolean isValid(String id) {
        return VALID.matcher(id).matches();
    }
}
