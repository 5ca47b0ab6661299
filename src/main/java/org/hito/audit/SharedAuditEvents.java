package org.hito.audit;

/**
 * The permanent names of audit events that a module reads although it may not depend on the module that writes them.
 * Every other name belongs in the class of its own module.
 */
public final class SharedAuditEvents {

    public static final String CONTRIBUTION_MOVEMENT_ANNULLED = "actor.contribution-movement-annulled";
    public static final String CONTRIBUTION_RECEIPT_REFUSED = "actor.contribution-receipt-refused";
    public static final String CONTRIBUTION_RESCHEDULED = "actor.contribution-rescheduled";
    public static final String CONTRIBUTION_SPENDING_REFUSED = "actor.contribution-spending-refused";
    public static final String CONTRIBUTION_SPENT = "actor.contribution-spent";
    public static final String INITIATIVE_MIGRATION_REHEARSED = "initiative.migration-rehearsed";
    public static final String PAYMENT_ANNULLED = "actor.payment-annulled";
    public static final String ORGANISATION_RENAMED = "actor.renamed";

    public static final String COMMITMENT_KEPT = "business.commitment-kept";
    public static final String COMMITMENT_NOT_KEPT = "business.commitment-not-kept";
    public static final String COMMITMENT_PARTLY_KEPT = "business.commitment-partly-kept";
    public static final String NETWORK_CARRIED_OVER = "business.network-carried-over";

    public static final String COUNCIL_BODY_NAMED = "council.body-named";

    public static final String INITIATIVE_CHECK_COMPLETED = "initiative.check-completed";
    public static final String INITIATIVE_CHECK_MET = "initiative.check-met";
    public static final String INITIATIVE_CHECK_NOT_MET = "initiative.check-not-met";
    public static final String INITIATIVE_CLOSED = "initiative.closed";
    public static final String INITIATIVE_CONFIRMATION_ASKED = "initiative.confirmation-asked";

    /** Its notification is withdrawn when the milestone is replanned, submitted or reached. */
    public static final String INITIATIVE_DELAYED = "initiative.delayed";

    public static final String INITIATIVE_DESCRIBED = "initiative.described";
    public static final String INITIATIVE_EARLIER_LAUNCH_CORRECTED = "initiative.earlier-launch-corrected";
    public static final String INITIATIVE_EARLIER_MILESTONE_CORRECTED = "initiative.earlier-milestone-corrected";
    public static final String INITIATIVE_EARLIER_MILESTONE_OPEN = "initiative.earlier-milestone-open";
    public static final String INITIATIVE_GIVEN_TIME_BACK = "initiative.given-time-back";
    public static final String INITIATIVE_HELD = "initiative.held";
    public static final String INITIATIVE_LAUNCHED = "initiative.launched";
    public static final String INITIATIVE_MILESTONE_BROUGHT_IN = "initiative.milestone-brought-in";
    public static final String INITIATIVE_MILESTONE_SUBMITTED = "initiative.milestone-submitted";
    public static final String INITIATIVE_OPERATING = "initiative.operating";
    public static final String INITIATIVE_REGISTERED = "initiative.registered";
    public static final String INITIATIVE_REGISTRATION_CORRECTED = "initiative.registration-corrected";
    public static final String INITIATIVE_REPLANNED = "initiative.replanned";
    public static final String INITIATIVE_RESUMED = "initiative.resumed";
    public static final String INITIATIVE_STANDING_CORRECTED = "initiative.standing-corrected";
    public static final String INITIATIVE_WITHDRAWN = "initiative.withdrawn";

    public static final String ACTION_CARRIED_OVER = "operation.action-carried-over";
    public static final String ACTION_CORRECTED = "operation.action-corrected";
    public static final String ACTION_MOVED = "operation.action-moved";
    public static final String ACTION_PLANNED = "operation.action-planned";
    public static final String ACTION_REMOVED = "operation.action-removed";
    public static final String ACTION_REPORTED = "operation.action-reported";
    public static final String CLOSED_IN_ORDER = "operation.closed-in-order";
    public static final String DIRECTOR_APPOINTED = "operation.director-appointed";

    public static final String PROJECT_EXPENSE_ANNULLED = "project.expense-annulled";
    public static final String PROJECT_MONEY_SPENT = "project.money-spent";

    public static final String PROJECT_SPENDING_REFUSED = "project.spending-refused";
    public static final String PUBLICATION_PUBLISHED = "publication.published";
    public static final String PUBLICATION_SUBMITTED = "publication.submitted";
    public static final String PUBLICATION_WITHDRAWN = "publication.withdrawn";

    public static final String RESULTS_MEASUREMENT_CORRECTED = "results.measurement-corrected";
    public static final String SUBSCRIBERS_EXPORTED = "actor.subscribers-exported";
    public static final String ACTOR_IDENTIFIED = "actor.identified";
    public static final String ACTOR_CHANGED = "actor.changed";
    public static final String STARTING_POINT_FROZEN = "results.starting-point-frozen";

    private SharedAuditEvents() {}
}
