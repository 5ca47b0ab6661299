package org.hito.firms.encounter.process;

/** How an encounter went, or why it did not take place. */
public record ConcludeEncounterForm(Held held, String summary) {

    enum Held {
        YES,
        NO
    }
}
