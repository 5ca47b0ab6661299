package org.hito.firms.need;

/** How the initiative came to know of a need. */
public enum NeedSource {
    VISIT,
    MEETING,
    CALL,
    /** The firm wrote it itself, at an address that it got by mail. */
    FIRM,
    /** A form of the phases asked for it. */
    PHASE
}
