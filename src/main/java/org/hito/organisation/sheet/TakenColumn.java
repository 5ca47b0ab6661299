package org.hito.organisation.sheet;

import org.jspecify.annotations.Nullable;

/**
 * A column of an uploaded spreadsheet and the organisation field that it was mapped to.
 *
 * @param heading as written in the file
 * @param column the field of the organisation that it holds, or null
 * @param detail the other data that it holds instead, or null. The column is not used if both are null
 */
public record TakenColumn(
        String heading, @Nullable Column column, @Nullable DetailColumn detail) {}
