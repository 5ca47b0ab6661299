package org.hito.audit.commit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** The Ed25519 key that signs checkpoints and commits. It is generated once and stored in a file that only its owner can read. */
public final class CheckpointKey {

    private static final String ALGORITHM = "Ed25519";

    /** The X.509 prefix of a public key of this algorithm (RFC 8410). */
    private static final byte[] BEFORE_PUBLIC_KEY = HexFormat.of().parseHex("302a300506032b6570032100");

    private final KeyPair pair;
    private final Ed25519PrivateKeyParameters secret;

    private CheckpointKey(KeyPair pair) {
        this.pair = pair;
        byte[] bytes = ((EdECPrivateKey) pair.getPrivate())
                .getBytes()
                .orElseThrow(() -> new IllegalStateException("The key of the checkpoints does not tell its bytes"));
        this.secret = new Ed25519PrivateKeyParameters(bytes, 0);
    }

    /** The key file, in the checkpoint folder. */
    public static Path file(Path data) {
        return data.toAbsolutePath().normalize().resolve("checkpoints").resolve("signing.key");
    }

    /** Synchronised, because the first commit and the first checkpoint may call it at the same time and must get the same key. */
    public static synchronized CheckpointKey readOrCreate(Path file) {
        try {
            return new CheckpointKey(Files.exists(file) ? read(file) : create(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The key of the checkpoints cannot be read: " + file, e);
        }
    }

    private static KeyPair read(Path file) throws IOException, GeneralSecurityException {
        List<String> lines = Files.readAllLines(file);
        KeyFactory keys = KeyFactory.getInstance(ALGORITHM);
        return new KeyPair(
                keys.generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(lines.get(1)))),
                keys.generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(lines.get(0)))));
    }

    private static KeyPair create(Path file) throws IOException, GeneralSecurityException {
        KeyPair made = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
        Files.createDirectories(file.getParent());
        Path draft = Files.createTempFile(file.getParent(), ".checkpoint", null, ownerOnly());
        Files.write(
                draft,
                List.of(
                        encoded(made.getPrivate().getEncoded()),
                        encoded(made.getPublic().getEncoded())));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        return made;
    }

    /** Windows has no modes; there the file inherits the rights of the data folder. */
    private static FileAttribute<?>[] ownerOnly() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    public String publicKey() {
        return encoded(encodedPublicKey());
    }

    public byte[] encodedPublicKey() {
        return pair.getPublic().getEncoded();
    }

    public String sign(String statement) {
        return encoded(signature(statement));
    }

    public byte[] sign(Commit commit) {
        return signature(commit.statement());
    }

    private byte[] signature(String statement) {
        byte[] signed = statement.getBytes(StandardCharsets.UTF_8);
        byte[] signature = new byte[Ed25519PrivateKeyParameters.SIGNATURE_SIZE];
        secret.sign(Ed25519.Algorithm.Ed25519, null, signed, 0, signed.length, signature, 0);
        return signature;
    }

    public static boolean signed(String publicKey, String statement, String given) {
        try {
            return signed(
                    Base64.getDecoder().decode(publicKey),
                    statement,
                    Base64.getDecoder().decode(given));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static boolean signed(byte[] publicKey, String statement, byte[] given) {
        int before = publicKey.length - Ed25519PublicKeyParameters.KEY_SIZE;
        if (given.length != Ed25519PrivateKeyParameters.SIGNATURE_SIZE
                || before != BEFORE_PUBLIC_KEY.length
                || !Arrays.equals(publicKey, 0, before, BEFORE_PUBLIC_KEY, 0, before)) {
            return false;
        }
        byte[] signed = statement.getBytes(StandardCharsets.UTF_8);
        try {
            return new Ed25519PublicKeyParameters(publicKey, before)
                    .verify(Ed25519.Algorithm.Ed25519, null, signed, 0, signed.length, given, 0);
        } catch (IllegalArgumentException noPoint) {
            return false;
        }
    }

    static String encoded(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
