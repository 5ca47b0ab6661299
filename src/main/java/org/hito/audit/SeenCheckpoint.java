package org.hito.audit;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A signed checkpoint, to be handed on.
 *
 * @param content the file as it was written: statement, signature, public key
 * @param hash SHA-256 (hex) of the statement, as signed minutes print it
 * @param heads where each stream stood that it lists
 */
public record SeenCheckpoint(String content, String hash, Map<String, Pin> heads) {

    /** Number of the last entry that it saw, 0 for a stream that it does not name. */
    public long last(AuditStream stream) {
        return heads.getOrDefault(stream.name(), Pin.START).seq();
    }

    public Set<AuditStream> streams() {
        return heads.keySet().stream().map(AuditStream::new).collect(Collectors.toSet());
    }
}
