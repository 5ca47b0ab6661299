package org.hito.results.indicator;

/** How directly a measured result follows from the initiative's work: immediate, intermediate or final. */
public enum ResultLevel {
    IMMEDIATE,
    INTERMEDIATE,
    FINAL
}
