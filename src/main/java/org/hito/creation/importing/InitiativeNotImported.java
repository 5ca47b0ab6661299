package org.hito.creation.importing;

import org.hito.platform.problem.NotFound;

/** Thrown when an initiative has no import record because it began in Hito. */
public class InitiativeNotImported extends NotFound {

    public InitiativeNotImported() {
        super("problem.not-brought-in");
    }
}
