package org.hito.firms.leaving;

/** Why a firm is likely to leave. */
public enum LeavingReason {
    /** It has received nothing for a year. */
    NOTHING_FOR_LONG,
    /** It declined two offers. */
    SAID_NO,
    /** It was dissatisfied with the last thing that it received. */
    DISCONTENT
}
