package org.hito.firms.need;

/** How the initiative learned of a firm's need, such as in a visit or a call. */
public enum NeedSource {
    VISIT,
    MEETING,
    CALL,
    /** The firm entered it through a link that it received by mail. */
    FIRM,
    /** It was entered in a phase form. */
    PHASE
}
