/** Receipts and expenses, of operations and of projects, as one list of entries. */
@NamedInterface("ledger")
@NullMarked
package org.hito.finance.ledger;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
