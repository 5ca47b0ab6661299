package org.hito.council.round;

/** The status of a condition attached to an approval. */
public enum ConditionStatus {
    /** Its owner has to meet it. */
    OPEN,
    /** Evidence was shown and is to be verified. */
    SHOWN,
    MET,
    WAIVED,
    LAPSED,
    /** The initiative was closed first, or the approval of a lapsed condition was decided again or ended. */
    DROPPED;

    public boolean pending() {
        return this == OPEN || this == SHOWN;
    }
}
