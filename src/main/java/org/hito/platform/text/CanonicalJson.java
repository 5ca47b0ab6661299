package org.hito.platform.text;

import java.io.IOException;
import org.erdtman.jcs.JsonCanonicalizer;
import tools.jackson.databind.JsonNode;

/** Writes canonical JSON (RFC 8785), so that equal content has an equal hash. */
public final class CanonicalJson {

    private CanonicalJson() {}

    public static String of(JsonNode node) {
        try {
            return new JsonCanonicalizer(node.toString()).getEncodedString();
        } catch (IOException e) {
            throw new IllegalArgumentException("Not canonical JSON", e);
        }
    }
}
