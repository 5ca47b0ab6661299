package org.hito.firms.need;

/** Whether a firm's need is open, or has been answered or declined by the initiative. */
public enum NeedStatus {
    OPEN,
    ANSWERED,
    /** The initiative declined the need and gave a reason. */
    NOT_ANSWERED
}
