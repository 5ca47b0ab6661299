package org.hito.firms.event.process;

/** The form data on how a firm event went, or why it did not take place. */
record ConcludeEncounterForm(Held held, String summary) {

    enum Held {
        YES,
        NO
    }
}
