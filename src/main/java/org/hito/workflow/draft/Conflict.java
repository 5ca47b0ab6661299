package org.hito.workflow.draft;

import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.command.FormVersion;
import tools.jackson.databind.JsonNode;

/**
 * A value that somebody replaced without having seen it. The draft keeps it until a person has chosen between the two.
 *
 * @param path of its {@link Cell}
 * @param field the path of its field in the form
 */
record Conflict(String path, String field, JsonNode value, Author author) {

    /** What a person decides about a conflict. */
    enum Choice {
        CURRENT,
        OTHER,
        BOTH
    }

    private static final int ID_LENGTH = 16;

    /** Changes with the value, so that a choice never applies to a text that its page did not show. */
    String id() {
        return id(path, value);
    }

    /** The version of an empty value is empty, so the path is hashed too. */
    static String id(String path, JsonNode value) {
        return DigestUtils.sha256Hex(path + FormVersion.of(List.of(Map.entry(path, value))))
                .substring(0, ID_LENGTH);
    }
}
