package org.hito.firms.need;

/** What has become of a need. */
public enum NeedStanding {
    OPEN,
    ANSWERED,
    /** The initiative said openly that it does nothing about it, and why. */
    NOT_ANSWERED
}
