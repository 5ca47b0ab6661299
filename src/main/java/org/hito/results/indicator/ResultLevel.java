package org.hito.results.indicator;

/** How directly a result follows from an intervention. */
public enum ResultLevel {
    IMMEDIATE,
    INTERMEDIATE,
    FINAL
}
