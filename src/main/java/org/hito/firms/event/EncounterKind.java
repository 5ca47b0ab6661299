package org.hito.firms.event;

/** The kind of a firm event. */
public enum EncounterKind {
    BUSINESS_ENCOUNTER,
    TRADE_MISSION,
    FAIR,
    VISIT,
    /** It has no business meetings, contacts or sales, and runs no process. */
    WORKSHOP;

    boolean forBusiness() {
        return this != WORKSHOP;
    }
}
