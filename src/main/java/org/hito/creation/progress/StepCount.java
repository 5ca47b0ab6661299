package org.hito.creation.progress;

/** How many of a phase's required steps are done or waived. */
public record StepCount(int done, int total) {}
