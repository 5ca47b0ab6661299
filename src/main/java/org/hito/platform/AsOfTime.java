package org.hito.platform;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Holds the past instant for which this thread reads data, when a page is shown as of an earlier date. It is null while
 * the thread reads current data.
 */
public final class AsOfTime {

    private static final ThreadLocal<@Nullable Instant> READ = new ThreadLocal<>();

    private AsOfTime() {}

    public static @Nullable Instant read() {
        return READ.get();
    }

    /** The caller must clear the value afterwards by setting null. */
    public static void set(@Nullable Instant moment) {
        if (moment == null) {
            READ.remove();
        } else {
            READ.set(moment);
        }
    }
}
