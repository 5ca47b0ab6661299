package org.hito.notification;

/** How often a person receives a kind of notification. */
public enum Frequency {
    AT_ONCE,
    DAILY,
    NEVER
}
