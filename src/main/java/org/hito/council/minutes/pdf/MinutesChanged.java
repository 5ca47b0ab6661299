package org.hito.council.minutes.pdf;

import org.hito.council.minutes.Minutes;
import org.hito.document.FileChangedException;

/** Thrown when the stored PDF of signed minutes differs from the one that was signed; it is then not served. */
class MinutesChanged extends FileChangedException {

    MinutesChanged(Minutes minutes) {
        super("problem.minutes-changed", minutes.number());
    }
}
