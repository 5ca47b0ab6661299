package org.hito.audit;

import java.util.Collection;

/** Computes the audit log's hashes, for tests that build a whole log at once. */
public final class AuditLogLinks {

    private static final String END = "\"seq\":";

    private AuditLogLinks() {}

    /**
     * Returns the leaf of another entry with the same content.
     *
     * @param leaf in its canonical form, which ends with the number, stream and commitment
     */
    public static String leaf(String leaf, String stream, long seq, byte[] salts, String data) {
        return leaf.substring(0, leaf.lastIndexOf(END))
                + "\"seq\":%d,\"stream\":\"%s\",\"values\":\"%s\"}"
                        .formatted(seq, stream, SaltedValues.commitment(salts, JsonMembers.of(data)));
    }

    /** Returns the raw values of a JSON object's members. */
    public static Collection<String> members(String json) {
        return JsonMembers.of(json).values();
    }

    public static byte[] link(byte[] previous, String leaf) {
        return HashChain.link(previous, leaf);
    }
}
