package org.hito.platform.list;

/** Decides how the values of a column are formatted and sorted. */
public enum ColumnType {
    /** A string, a message, or a collection of strings, messages or constants. */
    TEXT,
    NUMBER,
    MONEY,
    DATE,
    /** An {@code Instant}. */
    TIME,
    /** A boolean. */
    FLAG,
    /** An enum constant, shown as its label. */
    LABEL,
    /** An enum constant, shown as a status badge. */
    STATUS;

    boolean isNumeric() {
        return this == NUMBER || this == MONEY;
    }

    boolean isTemporal() {
        return this == DATE || this == TIME;
    }
}
