package org.hito.assurance.proof;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.SeenCheckpoint;

/** The checkpoints of a proof, each written once and forgotten: one that lists every stream is large. */
final class AddedCheckpoints {

    private final ProofZip zip;
    private final Scope scope;
    private final Set<String> hashes = new HashSet<>();
    private final Map<AuditStream, Long> last = new HashMap<>();

    AddedCheckpoints(ProofZip zip, Scope scope) {
        this.zip = zip;
        this.scope = scope;
    }

    /** @return its hash */
    String add(SeenCheckpoint checkpoint) throws IOException {
        if (hashes.add(checkpoint.hash())) {
            zip.add(
                    "checkpoints/" + checkpoint.hash() + ".json",
                    checkpoint.content().getBytes(StandardCharsets.UTF_8));
            checkpoint.streams().stream()
                    .filter(scope.streams()::containsKey)
                    .forEach(it -> last.merge(it, checkpoint.last(it), Math::max));
        }
        return checkpoint.hash();
    }

    /** Number of the last entry of a stream that one of them names, or 0: up to there its entries are needed. */
    long last(AuditStream stream) {
        return last.getOrDefault(stream, 0L);
    }
}
