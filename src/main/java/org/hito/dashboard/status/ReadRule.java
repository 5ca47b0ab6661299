package org.hito.dashboard.status;

import java.util.UUID;
import org.hito.initiative.InitiativeAccess.Sight;
import org.jspecify.annotations.Nullable;

/**
 * Who may see a status alert: everyone who sees the initiative, or only those with access to its council, year, project or
 * team.
 */
record ReadRule(Kind kind, @Nullable UUID project) {

    enum Kind {
        INITIATIVE,
        COUNCIL,
        YEAR,
        PROJECT,
        TEAM
    }

    static final ReadRule INITIATIVE = new ReadRule(Kind.INITIATIVE, null);
    static final ReadRule COUNCIL = new ReadRule(Kind.COUNCIL, null);
    static final ReadRule YEAR = new ReadRule(Kind.YEAR, null);
    static final ReadRule TEAM = new ReadRule(Kind.TEAM, null);

    static ReadRule ofProject(UUID project) {
        return new ReadRule(Kind.PROJECT, project);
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
