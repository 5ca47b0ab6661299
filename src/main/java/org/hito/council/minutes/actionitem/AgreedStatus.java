package org.hito.council.minutes.actionitem;

/**
 * The status of an action item, which is a task agreed in a council session. {@code DROPPED} means that it was removed
 * from the minutes.
 */
public enum AgreedStatus {
    OPEN,
    DONE,
    NOT_DONE,
    DROPPED
}
