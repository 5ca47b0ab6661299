package org.hito.council.round.process;

/** The form that explains what changed after a round had no eligible voters left. */
record CallAgainForm(String situation, String grounds, boolean membersNotified) {}
