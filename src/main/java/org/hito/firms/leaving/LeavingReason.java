package org.hito.firms.leaving;

/** Why a firm is likely to leave. */
public enum LeavingReason {
    /** It has had nothing for a year. */
    NOTHING_FOR_LONG,
    /** It did not take what it was offered, twice. */
    SAID_NO,
    /** It was not content with what it was given last. */
    DISCONTENT
}
