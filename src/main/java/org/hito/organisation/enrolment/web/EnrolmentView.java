package org.hito.organisation.enrolment.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * An enrolment, as pages and the API show it.
 *
 * @param chainLink null if a form named the firm without one
 * @param status limited to the values of the first API version
 * @param standing the exact status, including INCOMPLETE if data of the firm are missing, and TO_DECIDE if it joined before
 *     the rules were applied
 * @param reasons why the firm is not eligible, or which data are missing; otherwise empty
 * @param primaryInitiative the primary initiative of a firm that is in two; null if it has declared none, or the reader does
 *     not see it
 * @param grounds why it was declined, withdrawn or kept
 * @param may what the reader may do now besides dropping it: keep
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

    /** @param code identifies the row of the decision table */
    public record ReasonView(String code, String text) {}

    public boolean open() {
        return status == EnrolmentStatus.REQUESTED;
    }

    public boolean living() {
        return open() || status == EnrolmentStatus.ENROLLED;
    }
}
