package org.hito.firms.need;

/** The status of a need. */
public enum NeedStatus {
    OPEN,
    ANSWERED,
    /** The initiative declined the need and gave a reason. */
    NOT_ANSWERED
}
