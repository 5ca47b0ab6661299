package org.hito.audit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import org.apache.commons.codec.digest.DigestUtils;
import org.erdtman.jcs.JsonCanonicalizer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;

/**
 * Computes the hashes that chain audit entries together: {@code hash = SHA-256(previous hash || leaf)}. The leaf is the
 * entry's hashed content, as canonical JSON (RFC 8785).
 */
final class HashChain {

    private static final ObjectMapper JSON = new ObjectMapper();

    private HashChain() {}

    static String canonical(Object value) {
        try {
            return new JsonCanonicalizer(JSON.writeValueAsString(value)).getEncodedString();
        } catch (IOException e) {
            throw new IllegalArgumentException("Not canonical JSON: " + value, e);
        }
    }

    /** The canonical JSON of a value of any type. The library accepts only objects and arrays. */
    static String canonicalValue(@Nullable Object value) {
        String list = canonical(Collections.singletonList(value));
        return list.substring(1, list.length() - 1);
    }

    static byte[] link(byte[] previous, String canonicalLeaf) {
        MessageDigest digest = DigestUtils.getSha256Digest();
        digest.update(previous);
        return digest.digest(canonicalLeaf.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] commitment(byte[] salt, String canonicalData) {
        return link(salt, canonicalData);
    }
}
