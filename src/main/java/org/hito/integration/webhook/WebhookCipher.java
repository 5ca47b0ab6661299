package org.hito.integration.webhook;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.startup.StartupRefused;
import org.springframework.stereotype.Component;

/**
 * Encrypts the URLs and secrets of webhooks with AES-GCM, if a key is configured. Each value is bound to its webhook, so it cannot be
 * copied to another row. A value that was stored without a key is read as it is.
 */
@Component
class WebhookCipher {

    /** No URL and no secret begins like this. */
    private static final String PREFIX = "aes1:";

    private static final int SHORTEST_KEY = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final WebhookSettings settings;

    WebhookCipher(WebhookSettings settings) {
        String key = settings.encryptionKey();
        if (!key.isEmpty() && key.strip().length() < SHORTEST_KEY) {
            throw new StartupRefused("hito.webhooks.encryption-key needs at least " + SHORTEST_KEY
                    + " characters. Create one with: openssl rand -base64 32");
        }
        this.settings = settings;
    }

    /** The value to store: encrypted, or unchanged if there is no key. */
    String encrypt(UUID webhook, String plain) {
        if (settings.encryptionKey().isEmpty()) {
            return plain;
        }
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, settings.encryptionKey(), webhook, nonce)
                    .doFinal(plain.getBytes(StandardCharsets.UTF_8));
            ByteBuffer both = ByteBuffer.allocate(NONCE_BYTES + encrypted.length);
            return PREFIX
                    + Base64.getEncoder()
                            .encodeToString(both.put(nonce).put(encrypted).array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Empty if neither the current key nor the previous one fits. */
    Optional<String> decrypt(UUID webhook, String stored) {
        if (!stored.startsWith(PREFIX)) {
            return Optional.of(stored);
        }
        return decrypt(settings.encryptionKey(), webhook, stored)
                .or(() -> decrypt(settings.previousEncryptionKey(), webhook, stored));
    }

    /** Whether this instance can read both the URL and the secret, and can therefore send. */
    boolean canRead(Webhook webhook) {
        return decrypt(webhook.id(), webhook.url()).isPresent()
                && decrypt(webhook.id(), webhook.secret()).isPresent();
    }

    /** The stored value under the current key. It is unchanged if it has that key already, or cannot be read. */
    String convert(UUID webhook, String stored) {
        if (stored.startsWith(PREFIX)
                && decrypt(settings.encryptionKey(), webhook, stored).isPresent()) {
            return stored;
        }
        return decrypt(webhook, stored).map(it -> encrypt(webhook, it)).orElse(stored);
    }

    private static Optional<String> decrypt(String key, UUID webhook, String stored) {
        if (key.isEmpty()) {
            return Optional.empty();
        }
        try {
            byte[] both = Base64.getDecoder().decode(stored.substring(PREFIX.length()));
            if (both.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                return Optional.empty();
            }
            byte[] plain = cipher(Cipher.DECRYPT_MODE, key, webhook, Arrays.copyOf(both, NONCE_BYTES))
                    .doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
            return Optional.of(new String(plain, StandardCharsets.UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException wrongKeyOrDamaged) {
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, String key, UUID webhook, byte[] nonce) throws GeneralSecurityException {
        byte[] keyBytes = DigestUtils.sha256(key.strip());
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(keyBytes, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(webhook.toString().getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
