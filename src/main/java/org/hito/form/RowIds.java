package org.hito.form;

import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The ids by which a page and its draft recognise a row after it has changed or moved. While a form is edited, a row holds its
 * id under {@link #KEY}. Answers are validated and stored without ids.
 */
public final class RowIds {

    public static final String KEY = "_id";

    /** Prefix of the parameter with a row's id. The name of the row follows it. */
    static final String PARAMETER = "_row.";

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

    /** Shortens a hexadecimal hash to an id. */
    public static String fromHash(String hash) {
        return hash.substring(0, LENGTH);
    }

    static String random() {
        return fromHash(UUID.randomUUID().toString().replace("-", ""));
    }

    static boolean isValid(String id) {
        return VALID.matcher(id).matches();
    }
}
