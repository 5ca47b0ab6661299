package org.hito.firms.need;

/**
 * The business area of a firm's need, such as markets or finance. The form that collects needs when an initiative is
 * set up uses the same areas.
 */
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
