package org.hito.organisation.sheet;

import org.jspecify.annotations.Nullable;

/**
 * A column of a file as it was understood.
 *
 * @param heading as it stands in the file
 * @param column what it was taken for; null if it is not used
 */
public record TakenColumn(String heading, @Nullable Column column) {}
