package org.hito.firms.deal;

/** How the results of firm events are grouped. */
public enum ResultsGrouping {
    YEAR,
    ENCOUNTER,
    FIRM
}
