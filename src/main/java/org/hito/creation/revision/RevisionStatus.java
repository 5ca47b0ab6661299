package org.hito.creation.revision;

import io.swagger.v3.oas.annotations.media.Schema;
import org.hito.council.rule.Outcome;

/** How far a revision of the strategy has come. */
@Schema(name = "StrategyRevisionStatus")
public enum RevisionStatus {
    DRAFT,
    SUBMITTED,
    RETURNED,
    APPROVED,
    APPROVED_WITH_CONDITIONS,
    REJECTED,
    DISCARDED;

    static RevisionStatus of(Outcome outcome) {
        return switch (outcome) {
            case APPROVED -> APPROVED;
            case APPROVED_WITH_CONDITIONS -> APPROVED_WITH_CONDITIONS;
            case RETURNED -> RETURNED;
            case REJECTED -> REJECTED;
        };
    }

    public boolean editable() {
        return this == DRAFT || this == RETURNED;
    }

    public boolean open() {
        return editable() || this == SUBMITTED;
    }

    public boolean approved() {
        return this == APPROVED || this == APPROVED_WITH_CONDITIONS;
    }
}
