package org.hito.audit;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A checkpoint (a signed snapshot of the audit log's hashes) in the form in which it is exported.
 *
 * @param content the file as it was written: statement, signature and public key
 * @param hash the SHA-256 (hex) of the statement, as signed minutes print it
 * @param heads the head of each stream that it lists
 */
public record ExportedCheckpoint(String content, String hash, Map<String, StreamHead> heads) {

    /** The number of the stream's last entry that it covers, or 0 if it does not list the stream. */
    public long last(AuditStream stream) {
        return heads.getOrDefault(stream.name(), StreamHead.START).seq();
    }

    public Set<AuditStream> streams() {
        return heads.keySet().stream().map(AuditStream::new).collect(Collectors.toSet());
    }
}
