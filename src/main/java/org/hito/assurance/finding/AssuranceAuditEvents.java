package org.hito.assurance.finding;

/** The permanent names of this module's audit events. */
final class AssuranceAuditEvents {

    static final String FINDING_ANSWERED = "finding.answered";
    static final String FINDING_CLOSED = "finding.closed";
    static final String FINDING_HANDED_ON = "finding.handed-on";
    static final String FINDING_RETURNED = "finding.returned";
    static final String FINDING_REVIEW_TAKEN = "finding.review-taken";
    static final String FINDING_WRITTEN = "finding.written";

    private AssuranceAuditEvents() {}
}
