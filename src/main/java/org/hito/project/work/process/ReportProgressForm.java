package org.hito.project.work.process;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.hito.project.register.Deliverable;
import org.jspecify.annotations.Nullable;

/** The form data of a progress report at the end of an execution cycle. */
record ReportProgressForm(
        List<Row> deliverables,
        boolean spendingRecorded,
        String schedule,
        String quality,
        String budgetControl,
        @Nullable String remarks,
        @Nullable List<String> evidence) {

    record Row(
            @Nullable String deliverable,
            @Nullable String owner,
            @Nullable LocalDate dueOn,
            Deliverable.Status status,
            BigDecimal progress,
            @Nullable String deviation) {}
}
