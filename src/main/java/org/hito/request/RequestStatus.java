package org.hito.request;

/** Where a request is in its life. */
public enum RequestStatus {
    OPEN,
    ENDED,
    CANCELLED
}
