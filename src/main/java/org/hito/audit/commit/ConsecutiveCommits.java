package org.hito.audit.commit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Arrays;

/**
 * Merges the ranges of audit entries that this instance appends to one audit stream in consecutive transactions. The
 * latest signature then covers them all, so a verifier needs to check only that one.
 */
public final class ConsecutiveCommits {

    /** The number of streams remembered. For the others, the next signature starts a new range. */
    private static final int HISTORIES = 10_000;

    private final Cache<String, Commit> last =
            Caffeine.newBuilder().maximumSize(HISTORIES).executor(Runnable::run).build();

    /**
     * Returns the range to sign after new entries were written. If they are rolled back, the stream's head will not match
     * this range.
     *
     * @param before the hash of the previous last entry
     */
    public synchronized Commit with(Commit written, byte[] before) {
        Commit own = last.getIfPresent(written.stream());
        Commit all = own != null && own.last() == written.first() - 1 && Arrays.equals(own.hash(), before)
                ? new Commit(written.stream(), own.first(), written.last(), written.hash())
                : written;
        last.put(written.stream(), all);
        return all;
    }
}
