package org.hito.platform;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Holds the as-of time at which this thread reads data; null while it reads current data. */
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
