package org.hito.council.body;

import java.util.UUID;
import org.hito.council.rule.CouncilRule;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of council or committee: a promoter council decides, an advisory council gives personal opinions, and a
 * committee prepares matters for decision.
 */
public enum BodyKind {
    PROMOTER_COUNCIL,
    ADVISORY_COUNCIL,
    COMMITTEE;

    /** Advisers cannot have substitutes. */
    void mustAccept(CouncilRule rule) {
        if (this == ADVISORY_COUNCIL && rule.substitutes()) {
            throw BadInput.byRule("problem.advisers-in-person");
        }
    }

    /**
     * An advisory council must belong to the initiative from whose cluster its advisers come. Other bodies may
     * belong to the community.
     */
    void mustBelong(@Nullable UUID initiative) {
        if (this == ADVISORY_COUNCIL && initiative == null) {
            throw new BadInput("problem.advisers-of-no-initiative");
        }
    }
}
