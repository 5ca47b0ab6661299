package org.hito.operation.representation;

/** The government's response to a representation. */
public enum RepresentationOutcome {
    ACCEPTED,
    PARTLY,
    REFUSED,
    UNDER_WAY
}
