package org.hito.operation.commentary;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.audit.record.Audited;
import org.hito.register.Listed;

/**
 * The director's comment on an initiative, for the management report.
 *
 * @param day the cut-off date that it refers to. A report shows the latest comment of its period
 */
public record ReportComment(
        @Audited("reportComment") UUID id,
        UUID initiative,
        @Audited("reportCutOff") @Listed("cut-off") LocalDate day,

        @Audited("reportCommentText") @Listed(value = "comment", title = true)
        String text,

        @Listed("written-by") String author,
        @Audited("reportCommentDay") LocalDate writtenOn) {}
