package org.hito.firms.event;

/** The reason for calling off a firm event. The firms see it too. */
record CallOffEncounterForm(String grounds) {}
