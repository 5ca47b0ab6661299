package org.hito.audit;

import java.util.HexFormat;

/**
 * The head of an audit stream at some moment: the number and hash of its last entry.
 *
 * @param seq 0 before the first entry
 * @param hash hex
 */
record Pin(long seq, String hash) {

    static final Pin START = new Pin(0, "");

    static Pin of(long seq, byte[] hash) {
        return new Pin(seq, HexFormat.of().formatHex(hash));
    }
}
