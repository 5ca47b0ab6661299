/** Imports receipts and expenses from the files of accounting systems, and reconciles them with the ledger. */
@NullMarked
package org.hito.finance.accounting;

import org.jspecify.annotations.NullMarked;
