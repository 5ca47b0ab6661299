package org.hito.audit.commit;

import java.util.HexFormat;

/**
 * A range of consecutive entries that one instance appended to an audit stream, ending with a commit.
 *
 * @param first the number of the first entry
 * @param last the number of the last entry
 * @param hash the hash of the last entry, which covers all earlier ones
 */
public record Commit(String stream, long first, long last, byte[] hash) {

    /** The text to sign. Its prefix distinguishes it from everything else signed with this key. */
    String statement() {
        return "commit %s %d %d %s"
                .formatted(stream, first, last, HexFormat.of().formatHex(hash));
    }
}
