package org.hito.annulment.batch;

/** Why a record stays although its import is annulled. */
public enum KeptReason {
    /** The record has been corrected since. */
    CHANGED,
    /** Other records depend on it. */
    USED,
    /** Another rule prevents it, such as a closed year or a missing permission. */
    REFUSED
}
