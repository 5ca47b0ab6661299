package org.hito.audit;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Hashes each value of an audit entry with its own salt, so that one value can be erased and the others still be
 * verified. The hash chain covers only the SHA-256 of all these hashes. The salts are concatenated in the order of the
 * values, each prefixed by its length; an erased value's hash replaces its salt.
 */
final class SaltedValues {

    private static final int SALT = 16;
    private static final int HASH = 32;

    private SaltedValues() {}

    static byte[] salts(SecureRandom random, int values) {
        byte[] salts = new byte[values * (SALT + 1)];
        random.nextBytes(salts);
        for (int i = 0; i < salts.length; i += SALT + 1) {
            salts[i] = SALT;
        }
        return salts;
    }

    /** The SHA-256 over the hashes of all values. Each of those covers the value's salt, its name, a colon and its exact text. */
    static String commitment(byte[] salts, Map<String, String> values) {
        MessageDigest all = DigestUtils.getSha256Digest();
        hashes(salts, values).forEach(all::update);
        return HexFormat.of().formatHex(all.digest());
    }

    private static List<byte[]> hashes(byte[] salts, Map<String, String> values) {
        MessageDigest one = DigestUtils.getSha256Digest();
        List<byte[]> parts = parts(salts);
        List<byte[]> hashes = new ArrayList<>();
        for (Map.Entry<String, String> value : values.entrySet()) {
            byte[] part = hashes.size() < parts.size() ? parts.get(hashes.size()) : new byte[0];
            if (part.length != HASH) {
                one.update(part);
                one.update((value.getKey() + ":" + value.getValue()).getBytes(StandardCharsets.UTF_8));
                part = one.digest();
            }
            hashes.add(part);
        }
        return hashes;
    }

    /** Replaces the salts of the erased values with their hashes, after which the values cannot be recovered. */
    static byte[] without(Set<String> erased, byte[] salts, Map<String, String> values) {
        List<byte[]> parts = parts(salts);
        List<byte[]> hashes = hashes(salts, values);
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        int i = 0;
        for (String name : values.keySet()) {
            byte[] part = erased.contains(name) ? hashes.get(i) : parts.get(i);
            rest.write(part.length);
            rest.writeBytes(part);
            i++;
        }
        return rest.toByteArray();
    }

    /** Names of the values that were erased. */
    static List<String> erased(byte[] salts, Map<String, String> values) {
        if (salts.length == values.size() * (SALT + 1)) {
            return List.of();
        }
        List<byte[]> parts = parts(salts);
        List<String> names = List.copyOf(values.keySet());
        List<String> erased = new ArrayList<>();
        for (int i = 0; i < Math.min(parts.size(), names.size()); i++) {
            if (parts.get(i).length == HASH) {
                erased.add(names.get(i));
            }
        }
        return erased;
    }

    /**
     * Whether there is exactly one salt per value and nothing else. Extra bytes would not be hashed, and could be changed
     * undetected.
     */
    static boolean isWellFormed(byte[] salts, int values) {
        int at = 0;
        int found = 0;
        for (; at < salts.length; found++) {
            if (salts[at] != SALT && salts[at] != HASH) {
                return false;
            }
            at += 1 + salts[at];
        }
        return at == salts.length && found == values;
    }

    /** The format used in proofs: hex, separated by spaces. */
    static String toHex(byte[] salts) {
        return parts(salts).stream().map(HexFormat.of()::formatHex).collect(Collectors.joining(" "));
    }

    private static List<byte[]> parts(byte[] salts) {
        List<byte[]> parts = new ArrayList<>();
        for (int at = 0; at < salts.length; ) {
            int end = Math.min(salts.length, at + 1 + Byte.toUnsignedInt(salts[at]));
            parts.add(Arrays.copyOfRange(salts, at + 1, end));
            at = end;
        }
        return parts;
    }
}
