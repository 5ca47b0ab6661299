package org.hito.assurance.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Writes the ZIP archive of a proof, which auditors verify offline, ending with a list of the files' hashes. The same files
 * give the same bytes.
 */
final class ProofZip {

    /** A fixed timestamp, so that the ZIP is reproducible. */
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    /** Writes the content of a file. */
    interface Content {
        void to(OutputStream out) throws IOException;
    }

    private final ZipOutputStream zip;
    private final TreeMap<String, String> hashes = new TreeMap<>();

    ProofZip(OutputStream out) {
        this.zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
    }

    void add(String path, byte[] content) throws IOException {
        add(path, out -> out.write(content));
    }

    void add(String path, Content content) throws IOException {
        begin(path);
        DigestOutputStream hashed = new DigestOutputStream(zip, DigestUtils.getSha256Digest());
        content.to(hashed);
        zip.closeEntry();
        hashes.put(path, HexFormat.of().formatHex(hashed.getMessageDigest().digest()));
    }

    /** The hash of a file that has been written. */
    String sha256(String path) {
        return Objects.requireNonNull(hashes.get(path));
    }

    /**
     * Writes the signed list of files. The verifier program is not listed, because it cannot vouch for itself.
     *
     * @param seal signs the list
     */
    void end(byte[] program, Function<String, byte[]> seal) throws IOException {
        StringBuilder list = new StringBuilder();
        hashes.forEach(
                (path, hash) -> list.append(hash).append("  ").append(path).append('\n'));
        plain("files.txt", list.toString().getBytes(StandardCharsets.UTF_8));
        plain("files.sig", seal.apply(list.toString()));
        plain("Verify.java", program);
        zip.finish();
        zip.flush();
    }

    private void plain(String path, byte[] content) throws IOException {
        begin(path);
        zip.write(content);
        zip.closeEntry();
    }

    private void begin(String path) throws IOException {
        ZipEntry entry = new ZipEntry(path);
        entry.setTimeLocal(TIME);
        zip.putNextEntry(entry);
    }
}
