/** Imports receipts and expenses from the files of accounting systems, and reconciles them with the ledger. */
@NamedInterface("accounting")
@NullMarked
package org.hito.finance.accounting;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
