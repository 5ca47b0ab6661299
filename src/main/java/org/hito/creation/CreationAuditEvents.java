package org.hito.creation;

/** The permanent names of this module's audit events. */
public final class CreationAuditEvents {

    public static final String INITIATIVE_ANNULLED = "initiative.annulled";
    public static final String ARRIVAL_CONFIRMED = "initiative.arrival-confirmed";
    public static final String ARRIVAL_REFUSED = "initiative.arrival-refused";
    public static final String INITIATIVE_BROUGHT_IN = "initiative.brought-in";
    public static final String EARLIER_MINUTES = "initiative.earlier-minutes";
    public static final String MARKED_AS_TRIAL = "initiative.marked-as-trial";
    public static final String MILESTONE_DECIDED = "initiative.milestone-decided";
    public static final String MILESTONE_RECALLED = "initiative.milestone-recalled";
    public static final String MILESTONE_REOPENED = "initiative.milestone-reopened";
    public static final String PAST_ANNULMENT_APPLIED = "initiative.past-annulment-applied";
    public static final String PAST_ANNULMENT_ASKED = "initiative.past-annulment-asked";
    public static final String PAST_ANNULMENT_NOT_APPLIED = "initiative.past-annulment-not-applied";
    public static final String PAST_ANNULMENT_REFUSED = "initiative.past-annulment-refused";
    public static final String PAST_CONFIRMATION_ASKED = "initiative.past-confirmation-asked";
    public static final String PAST_CONFIRMED = "initiative.past-confirmed";
    public static final String PAST_REFUSED = "initiative.past-refused";
    public static final String LAUNCH_PLANNED = "initiative.launch-planned";
    public static final String PHASE_ENTERED = "initiative.phase-entered";
    public static final String PHASE_LEFT = "initiative.phase-left";
    public static final String REMARKS_ANSWERED = "initiative.remarks-answered";
    public static final String REVISION_APPROVED = "initiative.revision-approved";
    public static final String REVISION_DISCARDED = "initiative.revision-discarded";
    public static final String REVISION_ENDED = "initiative.revision-ended";
    public static final String REVISION_OPENED = "initiative.revision-opened";
    public static final String REVISION_RECALLED = "initiative.revision-recalled";
    public static final String REVISION_REJECTED = "initiative.revision-rejected";
    public static final String REVISION_RETURNED = "initiative.revision-returned";
    public static final String REVISION_STEPS_CHOSEN = "initiative.revision-steps-chosen";
    public static final String REVISION_SUBMITTED = "initiative.revision-submitted";
    public static final String STUDY_ATTACHED = "initiative.study-attached";

    private CreationAuditEvents() {}
}
