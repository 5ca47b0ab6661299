package org.hito.dashboard.status;

import java.util.UUID;
import org.hito.initiative.InitiativeAccess.Sight;
import org.jspecify.annotations.Nullable;

/**
 * Who may see a status alert: everyone who sees the initiative, or only those with access to its council, year, project or
 * team.
 */
record AlertVisibility(Kind kind, @Nullable UUID project) {

    enum Kind {
        INITIATIVE,
        COUNCIL,
        YEAR,
        PROJECT,
        TEAM
    }

    static final AlertVisibility INITIATIVE = new AlertVisibility(Kind.INITIATIVE, null);
    static final AlertVisibility COUNCIL = new AlertVisibility(Kind.COUNCIL, null);
    static final AlertVisibility YEAR = new AlertVisibility(Kind.YEAR, null);
    static final AlertVisibility TEAM = new AlertVisibility(Kind.TEAM, null);

    static AlertVisibility ofProject(UUID project) {
        return new AlertVisibility(Kind.PROJECT, project);
    }

    /** Whether this access to the initiative is enough. If not, it depends on recusals and on the project. */
    boolean alwaysAllows(Sight sight) {
        return switch (kind) {
            case INITIATIVE -> true;
            case COUNCIL -> sight != Sight.ADVISER;
            case YEAR -> sight != Sight.BODY;
            case PROJECT, TEAM -> !sight.submittedOnly();
        };
    }
}
