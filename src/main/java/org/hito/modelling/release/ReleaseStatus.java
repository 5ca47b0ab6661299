package org.hito.modelling.release;

import java.util.Set;

/**
 * The life cycle of a model release (a version of the chamber's processes and forms). Only a draft's files can change.
 */
public enum ReleaseStatus {
    DRAFT,
    SUBMITTED,
    APPROVED,
    ACTIVE,
    SUPERSEDED,
    RETURNED,
    REJECTED,
    WITHDRAWN,
    DISCARDED;

    boolean leadsTo(ReleaseStatus next) {
        return switch (this) {
            case DRAFT -> Set.of(SUBMITTED, ACTIVE, DISCARDED).contains(next);
            case SUBMITTED -> Set.of(APPROVED, RETURNED, REJECTED, WITHDRAWN).contains(next);
            case APPROVED -> next == ACTIVE || next == DISCARDED;
            case ACTIVE -> next == SUPERSEDED;
            case SUPERSEDED -> next == ACTIVE;
            case RETURNED, REJECTED, WITHDRAWN, DISCARDED -> false;
        };
    }

    /** The audit event that gives a release this status. */
    String event() {
        return switch (this) {
            case DRAFT -> "model.release-drafted";
            case SUBMITTED -> "model.release-submitted";
            case APPROVED -> "model.release-approved";
            case ACTIVE -> "model.release-activated";
            case SUPERSEDED -> "model.release-superseded";
            case RETURNED -> "model.release-returned";
            case REJECTED -> "model.release-rejected";
            case WITHDRAWN -> "model.release-withdrawn";
            case DISCARDED -> "model.release-discarded";
        };
    }
}
