package org.hito.firms.event;

/** The form data on how a firm event went, or why it did not take place. */
public record ConcludeEncounterForm(Held held, String summary) {

    public enum Held {
        YES,
        NO
    }
}
