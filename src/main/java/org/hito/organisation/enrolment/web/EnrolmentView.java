package org.hito.organisation.enrolment.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * An enrolment as it is told.
 *
 * @param chainLink null where a form named the firm without it
 * @param status in the words that programs know since the first version
 * @param standing the same, more exactly: INCOMPLETE where something is not known of the firm, TO_DECIDE where it takes part since
 *     before the rules were asked
 * @param reasons why the firm is not eligible or what is not known of it, none otherwise
 * @param primaryInitiative the one that a firm of two identifies with; null if it has declared none, or the reader does not see it
 * @param grounds why it was declined, taken back or kept
 * @param may what the reader may do about it now beside dropping it: keep
 */
public record EnrolmentView(
        UUID id,
        Named initiative,
        Named firm,
        @Nullable ChainLink chainLink,
        @Nullable String why,
        String requestedBy,
        OffsetDateTime requestedAt,
        @Schema(allowableValues = {"REQUESTED", "NOT_ELIGIBLE", "ENROLLED", "DECLINED", "DROPPED", "LEFT"})
                EnrolmentStatus status,
        EnrolmentStatus standing,
        List<ReasonView> reasons,
        @Nullable String decisionTable,
        @Nullable Named primaryInitiative,
        @Nullable String fit,
        @Nullable String decidedBy,
        @Nullable OffsetDateTime decidedAt,
        @Nullable String grounds,
        List<String> may) {

    public record Named(UUID id, String name) {}

    /** @param code of the row of the decision table */
    public record ReasonView(String code, String text) {}

    public boolean open() {
        return status == EnrolmentStatus.REQUESTED;
    }

    public boolean living() {
        return open() || status == EnrolmentStatus.ENROLLED;
    }
}
