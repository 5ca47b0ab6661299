package org.hito.results.indicator;

/** Whether higher or lower values of an indicator are better. */
public enum Direction {
    UP,
    DOWN
}
