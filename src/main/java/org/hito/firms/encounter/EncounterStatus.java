package org.hito.firms.encounter;

/** What has become of an encounter. */
public enum EncounterStatus {
    /** It is ahead or under way. */
    CALLED,
    TOOK_PLACE,
    CALLED_OFF
}
