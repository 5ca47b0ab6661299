package org.hito.finance.accounting;

import org.jspecify.annotations.Nullable;

/**
 * A successfully parsed receipt or expense from an imported accounting file.
 *
 * @param action the name of a plan action, or empty
 * @param category null unless it is a project's shared expense
 */
record AccountingRow(int number, EntryValues values, @Nullable ExpenseCategory category, String action) {}
