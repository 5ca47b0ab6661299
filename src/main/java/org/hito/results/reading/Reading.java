package org.hito.results.reading;

/** An indicator's status relative to its targets, according to its last measurement. */
public enum Reading {
    ON_COURSE,
    BEHIND,
    OFF_COURSE,
    NO_DATA
}
