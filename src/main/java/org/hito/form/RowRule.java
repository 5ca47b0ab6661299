package org.hito.form;

/** The settings of a repeating list in a form: how many rows it starts with, and whether users may add and remove rows. */
public record RowRule(int defaultRows, boolean addRemove) {
    /** The maximum number of rows in any list. */
    public static final int MAX_ROWS = 200;
}
