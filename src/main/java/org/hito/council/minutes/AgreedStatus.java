package org.hito.council.minutes;

/** What became of an agreed task; one that the minutes tell no more is dropped. */
public enum AgreedStatus {
    OPEN,
    DONE,
    NOT_DONE,
    DROPPED
}
