package org.hito.operation.year.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The form data of a periodic progress report: the progress of each action in the annual plan, and a summary. */
record ReportQuarterForm(
        @Nullable List<Row> actions,
        String summary,
        @Nullable List<String> evidence) {

    record Row(
            @Nullable String name, int progress, @Nullable String note) {}
}
