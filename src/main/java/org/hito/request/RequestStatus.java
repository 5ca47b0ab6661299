package org.hito.request;

/** The status of a {@link Request}, which is one run of a chamber-defined process. */
public enum RequestStatus {
    OPEN,
    ENDED,
    CANCELLED
}
