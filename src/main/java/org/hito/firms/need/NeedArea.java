package org.hito.firms.need;

/** The business area of a need. The form of phase I uses the same areas. */
public enum NeedArea {
    MARKETS,
    TALENT,
    PRODUCTION,
    SALES,
    INNOVATION,
    FINANCE,
    REGULATION,
    INFRASTRUCTURE
}
