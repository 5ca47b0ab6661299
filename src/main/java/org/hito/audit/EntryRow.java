package org.hito.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.hito.audit.AuditLogVerifier.Flaw;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A stored audit entry, checked for internal consistency.
 *
 * @param leaf the hashed content; a missing node if it cannot be parsed
 * @param flaws the inconsistencies found
 */
record EntryRow(long seq, JsonNode leaf, List<Flaw> flaws) {

    static EntryRow of(ResultSet row, JsonMapper json) throws SQLException {
        String leafText = row.getString("leaf");
        JsonNode leaf = parsed(leafText, json);
        List<Flaw> flaws = new ArrayList<>();
        if (!Arrays.equals(HashChain.link(row.getBytes("prev"), leafText), row.getBytes("hash"))) {
            flaws.add(Flaw.HASH_DIFFERS);
        }
        if (!columnsFit(row, leaf)) {
            flaws.add(Flaw.COLUMNS_DIFFER);
        }
        return new EntryRow(row.getLong("seq"), leaf, flaws);
    }

    private static JsonNode parsed(String leaf, JsonMapper json) {
        try {
            return json.readTree(leaf);
        } catch (JacksonException changed) {
            return json.createObjectNode();
        }
    }

    private static boolean columnsFit(ResultSet row, JsonNode leaf) throws SQLException {
        String actingUserId = row.getString("actor");
        return row.getString("stream").equals(leaf.path("stream").asString(""))
                && row.getLong("seq") == leaf.path("seq").asLong(0)
                && row.getString("event").equals(leaf.path("event").asString(""))
                && row.getString("actor_kind").equals(leaf.path("actorKind").asString(""))
                && (actingUserId == null
                        ? leaf.path("actor").isNull()
                        : actingUserId.equals(leaf.path("actor").asString("")))
                && row.getTimestamp("at")
                        .toInstant()
                        .toString()
                        .equals(leaf.path("at").asString(""));
    }
}
