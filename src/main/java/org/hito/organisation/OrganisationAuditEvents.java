package org.hito.organisation;

/** The permanent names of this module's audit events. */
public final class OrganisationAuditEvents {

    public static final String ACTIVITIES_SET = "actor.activities-set";

    public static final String COMMITMENT_DROPPED = "actor.commitment-dropped";
    public static final String COMMITMENT_RECORDED = "actor.commitment-recorded";
    public static final String CONSENT_TAKEN_BACK = "actor.consent-taken-back";
    public static final String CONSENT_WITHDRAWN = "actor.consent-withdrawn";
    public static final String CONTACT_ANNULLED = "actor.contact-annulled";
    public static final String CONTACT_CORRECTED = "actor.contact-corrected";
    public static final String CONTACT_ERASED = "actor.contact-erased";
    public static final String CONTACT_RECORDED = "actor.contact-recorded";
    public static final String EARLIER_CONTACTS_ERASED = "actor.earlier-contacts-erased";
    public static final String ENROLMENT_DECLINED = "actor.enrolment-declined";
    public static final String ENROLMENT_DROPPED = "actor.enrolment-dropped";
    public static final String ENROLMENT_REQUESTED = "actor.enrolment-requested";
    public static final String FIRM_ADMITTED = "actor.firm-admitted";
    public static final String FIRM_ELIGIBLE = "actor.firm-eligible";
    public static final String FIRM_ENROLLED = "actor.firm-enrolled";
    public static final String FIRM_INCOMPLETE = "actor.firm-incomplete";
    public static final String FIRM_KEPT = "actor.firm-kept";
    public static final String FIRM_LEFT = "actor.firm-left";
    public static final String FIRM_LEFT_CLOSED = "actor.firm-left-closed";
    public static final String FIRM_NOT_ELIGIBLE = "actor.firm-not-eligible";
    public static final String FIRM_TO_DECIDE = "actor.firm-to-decide";

    public static final String IDENTITY_DECLARED = "actor.identity-declared";
    public static final String LEFT_OUT = "actor.left-out";
    public static final String MERGED = "actor.merged";
    public static final String ORGANISATION_ANNULLED = "actor.organisation-annulled";
    public static final String ORGANISATION_CHANGED = "actor.organisation-changed";
    public static final String ORGANISATION_CORRECTED = "actor.organisation-corrected";
    public static final String ORGANISATION_REGISTERED = "actor.organisation-registered";
    public static final String ORGANISATIONS_IMPORTED = "actor.organisations-imported";
    public static final String ORGANISATIONS_MERGED = "actor.organisations-merged";
    public static final String REGISTER_EXPORTED = "actor.register-exported";

    private OrganisationAuditEvents() {}
}
