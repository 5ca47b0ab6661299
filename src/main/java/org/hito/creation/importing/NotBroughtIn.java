package org.hito.creation.importing;

import org.hito.platform.NotFound;

/** Thrown when an initiative has no import record because it began in Hito. */
public class NotBroughtIn extends NotFound {

    public NotBroughtIn() {
        super("problem.not-brought-in");
    }
}
