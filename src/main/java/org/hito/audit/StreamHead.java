package org.hito.audit;

import java.util.HexFormat;

/**
 * The head of an audit stream at some moment: the number and hash of its last entry.
 *
 * @param seq 0 before the first entry
 * @param hash hex
 */
record StreamHead(long seq, String hash) {

    static final StreamHead START = new StreamHead(0, "");

    static StreamHead of(long seq, byte[] hash) {
        return new StreamHead(seq, HexFormat.of().formatHex(hash));
    }
}
