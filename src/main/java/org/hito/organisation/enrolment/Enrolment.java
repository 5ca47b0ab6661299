package org.hito.organisation.enrolment;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * A firm's request to participate in an initiative, and its outcome.
 *
 * @param firm its name in the directory
 * @param reasons the codes of the rules that it fails, see {@link Eligibility}
 * @param decisionTable the decision and version that gave them
 * @param primaryInitiative the primary initiative of a firm that participates in two initiatives
 * @param fit how its activity fits both value chains
 * @param grounds why it was declined or dropped
 */
public record Enrolment(
        UUID id,
        UUID initiative,
        UUID organisation,
        String firm,
        @Nullable ChainLink chainLink,
        @Nullable String why,
        UUID requestedBy,
        Instant requestedAt,
        EnrolmentStatus status,
        List<String> reasons,
        @Nullable String decisionTable,
        @Nullable UUID primaryInitiative,
        @Nullable String fit,
        @Nullable UUID decidedBy,
        @Nullable Instant decidedAt,
        @Nullable String grounds) {

    /** Applies a check of the rules to an existing participant. It keeps participating, and the director decides if it fails. */
    Enrolment checked(List<String> found, String table) {
        return new Enrolment(
                id,
                initiative,
                organisation,
                firm,
                chainLink,
                why,
                requestedBy,
                requestedAt,
                found.isEmpty() ? EnrolmentStatus.ENROLLED : EnrolmentStatus.TO_DECIDE,
                found,
                table,
                primaryInitiative,
                fit,
                decidedBy,
                decidedAt,
                grounds);
    }

    /** For a firm that takes part. Reasons that the director has accepted by keeping the firm do not count again. */
    boolean isOutdatedBy(List<String> found) {
        return status == EnrolmentStatus.TO_DECIDE
                ? found.isEmpty() || !found.equals(reasons)
                : found.stream().anyMatch(it -> !isAccepted(it));
    }

    /** A firm that was kept although it is outside the region may be anywhere. */
    private boolean isAccepted(String reason) {
        return reasons.contains(reason)
                || (reason.equals(Eligibility.MUNICIPALITY_UNKNOWN) && reasons.contains(Eligibility.OUTSIDE_REGION));
    }

    public boolean open() {
        return status == EnrolmentStatus.REQUESTED;
    }

    /** Whether the request is open or the firm participates. */
    public boolean living() {
        return open() || takesPart();
    }

    public boolean takesPart() {
        return status == EnrolmentStatus.ENROLLED || status == EnrolmentStatus.TO_DECIDE;
    }
}
