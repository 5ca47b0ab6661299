package org.hito.request;

/** The permanent names of this module's audit events. */
final class RequestAuditEvents {

    static final String CANCELLED = "request.cancelled";
    static final String ENDED = "request.ended";
    static final String PUT_TO_COUNCIL = "request.put-to-council";
    static final String REVISED = "request.revised";
    static final String STARTED = "request.started";

    private RequestAuditEvents() {}
}
