package org.hito.organisation.register;

/** The categories by which the timeline on a firm's page can be filtered. */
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
