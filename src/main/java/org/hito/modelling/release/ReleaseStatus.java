package org.hito.modelling.release;

import java.util.Set;
import org.hito.modelling.auditevent.ModellingAuditEvents;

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
            case DRAFT -> ModellingAuditEvents.MODEL_RELEASE_DRAFTED;
            case SUBMITTED -> ModellingAuditEvents.MODEL_RELEASE_SUBMITTED;
            case APPROVED -> ModellingAuditEvents.MODEL_RELEASE_APPROVED;
            case ACTIVE -> ModellingAuditEvents.MODEL_RELEASE_ACTIVATED;
            case SUPERSEDED -> ModellingAuditEvents.MODEL_RELEASE_SUPERSEDED;
            case RETURNED -> ModellingAuditEvents.MODEL_RELEASE_RETURNED;
            case REJECTED -> ModellingAuditEvents.MODEL_RELEASE_REJECTED;
            case WITHDRAWN -> ModellingAuditEvents.MODEL_RELEASE_WITHDRAWN;
            case DISCARDED -> ModellingAuditEvents.MODEL_RELEASE_DISCARDED;
        };
    }
}
