package org.hito.audit.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that Hito's signatures are interchangeable with those of the JDK, which verifies proofs. */
class CheckpointKeyTest {

    private static final String STATEMENT = "Región de Bogotá, 3 entradas";

    @TempDir
    Path folder;

    @Test
    void jdkVerifiesASignatureOfTheCheckpointKey() throws Exception {
        CheckpointKey key = CheckpointKey.readOrCreate(folder.resolve("keys").resolve("signing.key"));
        Signature java = Signature.getInstance("Ed25519");
        java.initVerify(
                KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(key.encodedPublicKey())));
        java.update(STATEMENT.getBytes(StandardCharsets.UTF_8));

        assertThat(java.verify(Base64.getDecoder().decode(key.sign(STATEMENT)))).isTrue();
    }

    @Test
    void jdkSignatureIsAcceptedAndAnyAlterationIsRejected() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Signature java = Signature.getInstance("Ed25519");
        java.initSign(pair.getPrivate());
        java.update(STATEMENT.getBytes(StandardCharsets.UTF_8));
        byte[] signature = java.sign();
        byte[] key = pair.getPublic().getEncoded();

        assertThat(CheckpointKey.signed(key, STATEMENT, signature)).isTrue();
        assertThat(CheckpointKey.signed(key, STATEMENT + " ", signature)).isFalse();
        for (int i = 0; i < signature.length; i++) {
            assertThat(CheckpointKey.signed(key, STATEMENT, flipped(signature, i)))
                    .as("byte %d of the signature", i)
                    .isFalse();
        }
        for (int i = 0; i < key.length; i++) {
            assertThat(CheckpointKey.signed(flipped(key, i), STATEMENT, signature))
                    .as("byte %d of the key", i)
                    .isFalse();
        }
    }

    @Test
    void malformedKeyOrSignatureIsRejected() {
        CheckpointKey key = CheckpointKey.readOrCreate(folder.resolve("signing.key"));
        String signature = key.sign(STATEMENT);

        assertThat(CheckpointKey.signed(key.publicKey(), STATEMENT, signature)).isTrue();
        assertThat(CheckpointKey.signed(key.publicKey(), STATEMENT, "")).isFalse();
        assertThat(CheckpointKey.signed(key.publicKey(), STATEMENT, "ñ")).isFalse();
        assertThat(CheckpointKey.signed("", STATEMENT, signature)).isFalse();
        byte[] whole = key.encodedPublicKey();
        assertThat(CheckpointKey.signed(Arrays.copyOf(whole, whole.length - 1), STATEMENT, new byte[64]))
                .isFalse();
    }

    private static byte[] flipped(byte[] bytes, int at) {
        byte[] other = bytes.clone();
        other[at] ^= 1;
        return other;
    }
}
