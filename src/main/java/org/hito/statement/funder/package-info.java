/** Reads the ledger and computes the statement of one funder. */
@NullMarked
package org.hito.statement.funder;

import org.jspecify.annotations.NullMarked;
