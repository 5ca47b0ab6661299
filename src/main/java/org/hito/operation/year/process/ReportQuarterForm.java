package org.hito.operation.year.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of each action, and a short summary of the quarter. */
record ReportQuarterForm(@Nullable List<Row> actions, String summary, @Nullable List<String> evidence) {

    record Row(@Nullable String name, int progress, @Nullable String note) {}
}
