/** The page on which the selected expenses of a ledger get their action. */
@NullMarked
package org.hito.finance.classification.web;

import org.jspecify.annotations.NullMarked;
