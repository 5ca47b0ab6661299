package org.hito.organisation.sheet;

import org.jspecify.annotations.Nullable;

/**
 * A column of a file as it was understood.
 *
 * @param heading as it stands in the file
 * @param column the field of the organisation that it holds, or null
 * @param detail what it holds instead, or null. The column is not used if both are null
 */
public record TakenColumn(String heading, @Nullable Column column, @Nullable DetailColumn detail) {}
