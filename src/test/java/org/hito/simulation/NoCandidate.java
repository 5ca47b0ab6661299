package org.hito.simulation;

/** Ends an attempt for which the chamber has no suitable record or person now. */
final class NoCandidate extends RuntimeException {

    NoCandidate() {
        super(null, null, false, false);
    }
}
