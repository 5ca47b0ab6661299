package org.hito.annulment.batch;

/** The reason why an imported record was not removed when its import was annulled (undone). */
public enum KeptReason {
    /** The record has been corrected since. */
    CHANGED,
    /** Other records depend on it. */
    USED,
    /** Another rule prevents it, such as a closed year or a missing permission. */
    REFUSED
}
