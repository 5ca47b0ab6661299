package org.hito.firms.need;

/** Where it pinches; the same areas as phase I asks for. */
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
