package org.hito.firms.deal;

/** Side by side with what results stand. */
public enum ResultsBy {
    YEAR,
    ENCOUNTER,
    FIRM
}
