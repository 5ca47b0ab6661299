package org.hito.operation.representation;

/** The government's response to an issue that an initiative raised on behalf of its firms. */
public enum RepresentationOutcome {
    ACCEPTED,
    PARTLY,
    REFUSED,
    UNDER_WAY
}
