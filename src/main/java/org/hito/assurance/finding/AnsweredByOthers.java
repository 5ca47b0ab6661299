package org.hito.assurance.finding;

import org.hito.platform.NotFound;

/** The finding was given to somebody else: whoever had it before knows that there is one, and is refused nothing by being told. */
class AnsweredByOthers extends NotFound {

    AnsweredByOthers() {
        super("problem.finding-handed-on");
    }

    @Override
    public boolean refuses() {
        return false;
    }
}
