package org.hito.organisation.enrolment;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * The request that a firm takes part in an initiative, and what became of it.
 *
 * @param firm its name in the register
 * @param reasons codes of the rules that speak against it, see {@link Eligibility}
 * @param decisionTable decision and version that gave them
 * @param primaryInitiative the one that a firm of two identifies with (Q38)
 * @param fit how its activity fits both chains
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

    /** A firm of earlier days, held against the rules: it goes on taking part, and the director decides if they speak against it. */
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
                : !reasons.containsAll(found);
    }

    public boolean open() {
        return status == EnrolmentStatus.REQUESTED;
    }

    /** Under way, or the firm takes part. */
    public boolean living() {
        return open() || takesPart();
    }

    public boolean takesPart() {
        return status == EnrolmentStatus.ENROLLED || status == EnrolmentStatus.TO_DECIDE;
    }
}
