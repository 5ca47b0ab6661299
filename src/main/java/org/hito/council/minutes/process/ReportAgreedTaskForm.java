package org.hito.council.minutes.process;

import org.jspecify.annotations.Nullable;

/** The form that reports whether an action item was done. */
record ReportAgreedTaskForm(@Nullable String task, @Nullable String who, Result result, String told) {

    enum Result {
        DONE,
        NOT_DONE
    }
}
