package org.hito.finance.accounting;

import org.jspecify.annotations.Nullable;

/**
 * A row of the file that could be read.
 *
 * @param category null unless it is a project's shared expense
 */
record AccountingRow(int number, EntryValues values, @Nullable ExpenseCategory category) {}
