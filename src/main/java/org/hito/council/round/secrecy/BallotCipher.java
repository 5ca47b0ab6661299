package org.hito.council.round.secrecy;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts the ballots of one secret vote. Each is stored under a handle that can be derived from its seat only with the key. */
final class BallotCipher {

    /** The key length in bytes: one half encrypts, the other derives the handles. */
    static final int KEY = 64;

    private static final int NONCE = 12;
    private static final int TAG = 128;

    /**
     * Ballots are padded to this size, so that their length does not reveal whether they contain reasons. Only very long
     * ones are larger.
     */
    private static final int BLOCK = 8192;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec lock;
    private final SecretKeySpec names;

    BallotCipher(byte[] key) {
        this.lock = new SecretKeySpec(key, 0, KEY / 2, "AES");
        this.names = new SecretKeySpec(key, KEY / 2, KEY / 2, "HmacSHA256");
    }

    String handle(UUID seat) {
        try {
            Mac mac = Mac.getInstance(names.getAlgorithm());
            mac.init(names);
            return HexFormat.of().formatHex(mac.doFinal(seat.toString().getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    byte[] encrypt(String handle, String text) {
        byte[] plain = text.getBytes(StandardCharsets.UTF_8);
        byte[] padded = Arrays.copyOf(plain, (plain.length / BLOCK + 1) * BLOCK);
        Arrays.fill(padded, plain.length, padded.length, (byte) ' ');
        byte[] nonce = new byte[NONCE];
        RANDOM.nextBytes(nonce);
        try {
            byte[] locked = cipher(Cipher.ENCRYPT_MODE, nonce, handle).doFinal(padded);
            byte[] whole = Arrays.copyOf(nonce, NONCE + locked.length);
            System.arraycopy(locked, 0, whole, NONCE, locked.length);
            return whole;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns empty if the ballot was encrypted with another key or has been altered. */
    Optional<String> decrypt(String handle, byte[] closed) {
        try {
            byte[] plain = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(closed, NONCE), handle)
                    .doFinal(closed, NONCE, closed.length - NONCE);
            return Optional.of(new String(plain, StandardCharsets.UTF_8).strip());
        } catch (GeneralSecurityException | IllegalArgumentException spoiled) {
            return Optional.empty();
        }
    }

    private Cipher cipher(int mode, byte[] nonce, String handle) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, lock, new GCMParameterSpec(TAG, nonce));
        cipher.updateAAD(handle.getBytes(StandardCharsets.US_ASCII));
        return cipher;
    }
}
