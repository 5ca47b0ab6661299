package org.hito.council.minutes.process;

import org.jspecify.annotations.Nullable;

/** What became of an agreed task. */
public record ReportAgreedTaskForm(@Nullable String task, @Nullable String who, Result result, String told) {

    enum Result {
        DONE,
        NOT_DONE
    }
}
