package org.hito.firms.need;

/** How the initiative came to know of a need. */
public enum NeedSource {
    VISIT,
    MEETING,
    CALL,
    /** The firm entered it through a link that it received by mail. */
    FIRM,
    /** It was entered in a phase form. */
    PHASE
}
