package org.hito.audit;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Personal data that are stored outside the audit log, because the person may request their erasure. The audit entry
 * contains only a salted hash of them, called the commitment. It lets anyone who has the values verify them, and
 * reveals nothing once the salt and the values are deleted.
 *
 * @param data the canonical JSON of the values
 * @param commitment the SHA-256 of salt and data, hex
 */
public record SealedValues(byte[] salt, String data, String commitment) {

    private static final int SALT_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    public static SealedValues of(Map<String, @Nullable String> values) {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        String data = HashChain.canonical(values);
        return new SealedValues(salt, data, commitment(salt, data));
    }

    /** Whether the values match the commitment. */
    public static boolean prove(byte[] salt, String data, String commitment) {
        return commitment(salt, data).equals(commitment);
    }

    private static String commitment(byte[] salt, String data) {
        return HexFormat.of().formatHex(HashChain.commitment(salt, data));
    }
}
