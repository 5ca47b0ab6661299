package org.hito.audit.commit;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Merges the ranges of audit entries that this instance appends to one audit stream in consecutive transactions. The
 * latest signature then covers them all, so a verifier needs to check only that one.
 */
public final class ConsecutiveCommits {

    /** The number of streams remembered. For the least recently written ones, the next signature starts a new range. */
    private static final int HISTORIES = 10_000;

    private final Map<String, Commit> last = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Commit> eldest) {
            return size() > HISTORIES;
        }
    };

    /**
     * Returns the range to sign after new entries were written. If they are rolled back, the stream's head will not match
     * this range.
     *
     * @param before the hash of the previous last entry
     */
    public synchronized Commit with(Commit written, byte[] before) {
        Commit own = last.get(written.stream());
        Commit all = own != null && own.last() == written.first() - 1 && Arrays.equals(own.hash(), before)
                ? new Commit(written.stream(), own.first(), written.last(), written.hash())
                : written;
        last.put(written.stream(), all);
        return all;
    }
}
