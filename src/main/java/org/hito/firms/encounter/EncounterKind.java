package org.hito.firms.encounter;

/** What kind of occasion it is. */
public enum EncounterKind {
    BUSINESS_ENCOUNTER,
    TRADE_MISSION,
    FAIR,
    VISIT
}
