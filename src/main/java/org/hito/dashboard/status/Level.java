package org.hito.dashboard.status;

/** How well an initiative, or one dimension of it, is doing. The constants are in ascending order of severity. */
public enum Level {
    NOT_APPLICABLE,
    ON_TRACK,
    AT_RISK,
    OFF_TRACK;

    public boolean needsAttention() {
        return this == AT_RISK || this == OFF_TRACK;
    }

    Level worse(Level other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
