package org.hito.operation.outreach;

/** The audience of a communication (Q26). The constants match the communication plan's form. */
public enum PublicAudience {
    COUNCILS_ASSEMBLIES,
    CABINETS,
    ECONOMIC_PRESS,
    FIRMS,
    ACADEMIA,
    GENERAL_PUBLIC
}
