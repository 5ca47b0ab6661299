package org.hito.operation.outreach;

/**
 * An audience that an initiative informs about its work, such as firms or the economic press. The constants match the
 * options in the communication plan's form.
 */
public enum PublicAudience {
    COUNCILS_ASSEMBLIES,
    CABINETS,
    ECONOMIC_PRESS,
    FIRMS,
    ACADEMIA,
    GENERAL_PUBLIC
}
