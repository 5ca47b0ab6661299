package org.hito.audit.commit;

import java.util.HexFormat;

/**
 * A range of consecutive audit entries that one Hito instance appended to a stream (a hash chain of the audit log). The
 * instance signs the range when it commits the transaction.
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
