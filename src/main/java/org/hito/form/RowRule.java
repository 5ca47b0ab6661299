package org.hito.form;

/** How many rows a list starts with, and whether users may add and remove rows. */
public record RowRule(int defaultRows, boolean addRemove) {
    /** The maximum number of rows in any list. */
    public static final int MAX_ROWS = 200;
}
