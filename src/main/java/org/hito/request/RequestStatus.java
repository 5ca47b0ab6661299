package org.hito.request;

/** The status of a request. */
public enum RequestStatus {
    OPEN,
    ENDED,
    CANCELLED
}
