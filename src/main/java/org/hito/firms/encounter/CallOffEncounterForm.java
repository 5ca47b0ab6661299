package org.hito.firms.encounter;

/** Why an encounter does not take place, which firms read too. */
public record CallOffEncounterForm(String grounds) {}
