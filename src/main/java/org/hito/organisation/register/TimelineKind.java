package org.hito.organisation.register;

/** The filters of a firm's timeline. */
public enum TimelineKind {
    INTERACTIONS("message-circle"),
    NEEDS("help-circle"),
    SERVICES("package"),
    EVENTS("calendar-event"),
    SALES("trending-up"),
    MONEY("coins"),
    PARTNERSHIPS("users-group");

    private final String icon;

    TimelineKind(String icon) {
        this.icon = icon;
    }

    public String icon() {
        return icon;
    }
}
