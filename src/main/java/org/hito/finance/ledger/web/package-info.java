/** The ledger pages and the API of receipts and expenses. */
@NullMarked
package org.hito.finance.ledger.web;

import org.jspecify.annotations.NullMarked;
