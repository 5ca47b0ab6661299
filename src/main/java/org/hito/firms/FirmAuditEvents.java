package org.hito.firms;

/** The permanent names of this module's audit events. */
public final class FirmAuditEvents {

    public static final String DELIVERY_ANNULLED = "actor.delivery-annulled";
    public static final String DELIVERY_CORRECTED = "actor.delivery-corrected";
    public static final String SERVICE_ANNULLED = "actor.service-annulled";
    public static final String SERVICE_CORRECTED = "actor.service-corrected";
    public static final String SERVICE_DELIVERED = "actor.service-delivered";
    public static final String SERVICE_OVERRIDE_ASKED = "actor.service-override-asked";
    public static final String SERVICE_OVERRIDE_GRANTED = "actor.service-override-granted";
    public static final String SERVICE_OVERRIDE_REFUSED = "actor.service-override-refused";
    public static final String SERVICE_REGISTERED = "actor.service-registered";
    public static final String SERVICE_RETIRED = "actor.service-retired";

    public static final String ANCHOR_CHANGED = "business.anchor-changed";
    public static final String ANCHOR_ENDED = "business.anchor-ended";
    public static final String ANCHOR_NAMED = "business.anchor-named";
    public static final String CONTACT_AGREED = "business.contact-agreed";
    public static final String CONTACT_CORRECTED = "business.contact-corrected";
    public static final String CONTACT_REMOVED = "business.contact-removed";
    public static final String DEAL_CORRECTED = "business.deal-corrected";
    public static final String DEAL_RECORDED = "business.deal-recorded";
    public static final String DEAL_REMOVED = "business.deal-removed";
    public static final String DIRECT_DEAL_CORRECTED = "business.direct-deal-corrected";
    public static final String DIRECT_DEAL_RECORDED = "business.direct-deal-recorded";
    public static final String DIRECT_DEAL_REMOVED = "business.direct-deal-removed";
    public static final String ENCOUNTER_ANNULLED = "business.encounter-annulled";
    public static final String ENCOUNTER_CALLED_OFF = "business.encounter-called-off";
    public static final String ENCOUNTER_CHANGED = "business.encounter-changed";
    public static final String ENCOUNTER_CONCLUDED = "business.encounter-concluded";
    public static final String ENCOUNTER_CONVENED = "business.encounter-convened";
    public static final String ENCOUNTER_RECORDED = "business.encounter-recorded";
    public static final String ENCOUNTER_CORRECTED = "business.encounter-corrected";
    public static final String FIRM_TO_CALL = "business.firm-to-call";
    public static final String FIRM_WRITTEN_TO = "business.firm-written-to";
    public static final String FIRMS_INVITED = "business.firms-invited";
    public static final String GUEST_TAKEN_OFF = "business.guest-taken-off";
    public static final String GUESTS_SEEN = "business.guests-seen";
    public static final String INTERACTION_ANNULLED = "business.interaction-annulled";
    public static final String INTERACTION_CORRECTED = "business.interaction-corrected";
    public static final String INTERACTION_RECORDED = "business.interaction-recorded";
    public static final String INVITATION_ACCEPTED = "business.invitation-accepted";
    public static final String INVITATION_DECLINED = "business.invitation-declined";
    public static final String LISTING_PUBLISHED = "business.listing-published";
    public static final String LISTING_WITHDRAWN = "business.listing-withdrawn";
    public static final String MARKET_STEP = "business.market-step";
    public static final String MARKET_STEP_ANNULLED = "business.market-step-annulled";
    public static final String MARKET_STEP_CORRECTED = "business.market-step-corrected";
    public static final String MEETINGS_PLANNED = "business.meetings-planned";
    public static final String NEED_ANNULLED = "business.need-annulled";
    public static final String NEED_ANSWERED = "business.need-answered";
    public static final String NEED_CORRECTED = "business.need-corrected";
    public static final String NEED_DROPPED = "business.need-dropped";
    public static final String NEED_NOT_ANSWERED = "business.need-not-answered";
    public static final String NEED_RECORDED = "business.need-recorded";
    public static final String NEED_REFERRED = "business.need-referred";
    public static final String NEED_TOLD = "business.need-told";
    public static final String NETWORK_ACTED = "business.network-acted";
    public static final String NETWORK_ANNULLED = "business.network-annulled";
    public static final String NETWORK_CORRECTED = "business.network-corrected";
    public static final String NETWORK_EVENT_ANNULLED = "business.network-event-annulled";
    public static final String NETWORK_EVENT_CORRECTED = "business.network-event-corrected";
    public static final String NETWORK_FOUNDED = "business.network-founded";
    public static final String NETWORK_JOINED = "business.network-joined";
    public static final String NETWORK_LEFT = "business.network-left";
    public static final String NETWORK_MET = "business.network-met";
    public static final String NETWORK_RULES_CHANGED = "business.network-rules-changed";
    public static final String OUTCOME_TOLD = "business.outcome-told";
    public static final String QUESTION_WITHDRAWN = "business.question-withdrawn";
    public static final String REFERRAL_ANNULLED = "business.referral-annulled";
    public static final String REFERRAL_CORRECTED = "business.referral-corrected";
    public static final String REFERRAL_UPDATED = "business.referral-updated";
    public static final String SALE_ANNULLED = "business.sale-annulled";
    public static final String SALE_CORRECTED = "business.sale-corrected";
    public static final String SALES_TOLD = "business.sales-told";

    private FirmAuditEvents() {}
}
