package org.hito.operation.outreach;

/**
 * A channel through which an initiative informs an audience, such as the press or a newsletter. The constants match the
 * options in the communication plan's form.
 */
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
