package org.hito.annulment.batch;

/** Why a record stays although its import is annulled. */
public enum KeptReason {
    /** Somebody has corrected it since. */
    CHANGED,
    /** Other records depend on it. */
    USED,
    /** Another rule prevents it, such as a closed year or a missing permission. */
    REFUSED
}
