package org.hito.assurance.proof;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.ExportedCheckpoint;

/**
 * Writes the audit log's signed checkpoints into a proof (a ZIP file that auditors verify offline). Each is written once and
 * not held in memory, because one that lists every stream is large.
 */
final class ProofCheckpointWriter {

    private final ProofZip zip;
    private final ProofScope proofScope;
    private final Set<String> hashes = new HashSet<>();
    private final Map<AuditStream, Long> last = new HashMap<>();

    ProofCheckpointWriter(ProofZip zip, ProofScope proofScope) {
        this.zip = zip;
        this.proofScope = proofScope;
    }

    /** @return its hash */
    String add(ExportedCheckpoint checkpoint) throws IOException {
        if (hashes.add(checkpoint.hash())) {
            zip.add(
                    "checkpoints/" + checkpoint.hash() + ".json",
                    checkpoint.content().getBytes(StandardCharsets.UTF_8));
            checkpoint.streams().stream()
                    .filter(proofScope.streams()::containsKey)
                    .forEach(it -> last.merge(it, checkpoint.last(it), Math::max));
        }
        return checkpoint.hash();
    }

    /** The number of the stream's last entry that an added checkpoint covers, or 0. The proof needs all entries up to it. */
    long last(AuditStream stream) {
        return last.getOrDefault(stream, 0L);
    }
}
