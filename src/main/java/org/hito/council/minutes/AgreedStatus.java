package org.hito.council.minutes;

/** The status of an action item. One that was removed from the minutes is dropped. */
public enum AgreedStatus {
    OPEN,
    DONE,
    NOT_DONE,
    DROPPED
}
