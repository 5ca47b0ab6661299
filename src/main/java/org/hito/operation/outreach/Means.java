package org.hito.operation.outreach;

/** The channel of a communication (Q26). The constants match the communication plan's form. */
public enum Means {
    TAILORED_TALKS,
    MASS_EVENTS,
    WEBSITE,
    PRESS,
    PARTNER_SITES,
    INTERVIEWS,
    BROCHURE,
    NEWSLETTER,
    COMPANY_EVENTS
}
