package org.hito.assessment.auditevent;

/** The permanent names of this module's audit events. */
public final class AssessmentAuditEvents {

    public static final String GAP_ASSIGNED = "assessment.gap-assigned";
    public static final String QUESTIONNAIRE_LOADED = "assessment.questionnaire-loaded";
    public static final String QUESTIONNAIRE_WITHDRAWN = "assessment.questionnaire-withdrawn";

    private AssessmentAuditEvents() {}
}
