package org.hito.audit;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Verifies the values of an audit stream's entries against the salted hashes in its chain, entry by entry. An erased value
 * counts as missing until a later entry records its replacement.
 */
final class ValueCheck {

    /** The key in a leaf whose values each have their own salt. Older leaves have one {@code commitment} for all values. */
    static final String VALUES = "values";

    /** Whether none of the values was ever erased. */
    static boolean hasNoErasure(JsonNode leaf, byte[] salt, String data) {
        return leaf.has(VALUES)
                ? SaltedValues.erased(salt, JsonMembers.of(data)).isEmpty()
                : salt.length > 0;
    }

    private record Replaced(long seq, String name) {}

    private final Map<Replaced, String> replaced = new LinkedHashMap<>();

    /** Returns the flaw of the entry's values, or null. */
    @Nullable
    Flaw of(long seq, JsonNode leaf, byte @Nullable [] salt, @Nullable String data) {
        if (salt == null || data == null) {
            return Flaw.VALUE_MISSING;
        }
        boolean apart = leaf.has(VALUES);
        boolean tells = LogAuditEvents.VALUE_ERASED.equals(leaf.path("event").asString(""));
        Map<String, String> values = apart || tells ? JsonMembers.of(data) : Map.of();
        if (tells) {
            noteErasure(values);
        }
        if (apart) {
            SaltedValues.erased(salt, values)
                    .forEach(it -> replaced.put(new Replaced(seq, it), String.valueOf(values.get(it))));
            return SaltedValues.isWellFormed(salt, values.size())
                            && JsonMembers.matchExactly(values, data)
                            && SaltedValues.commitment(salt, values)
                                    .equals(leaf.path(VALUES).asString(""))
                    ? null
                    : Flaw.DATA_CHANGED;
        }
        if (salt.length == 0) {
            replaced.put(new Replaced(seq, ""), data);
            return null;
        }
        String commitment = HexFormat.of().formatHex(HashChain.commitment(salt, data));
        return commitment.equals(leaf.path("commitment").asString("")) ? null : Flaw.DATA_CHANGED;
    }

    private void noteErasure(Map<String, String> values) {
        String entry = values.getOrDefault("entry", "");
        if (entry.matches("\\d{1,18}")) {
            long seq = Long.parseLong(entry);
            String now = values.getOrDefault(VALUES, "");
            replaced.remove(new Replaced(seq, ""), now);
            JsonMembers.of(now).forEach((name, value) -> replaced.remove(new Replaced(seq, name), value));
        }
    }

    /** The entries that lack a value without a recorded erasure. */
    List<Long> missing() {
        return replaced.keySet().stream().map(Replaced::seq).distinct().toList();
    }
}
