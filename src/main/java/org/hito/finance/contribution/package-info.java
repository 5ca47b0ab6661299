/**
 * Records what organisations pledge to an initiative or to one of its projects, in cash or in kind, and what is
 * received and spent.
 *
 * <p>Currencies are never converted: a contribution is received and spent in the currency of its pledge. An exchange
 * rate chosen by Hito would produce amounts that nobody entered, and would change totals that were already reported.
 *
 * <p>A project's stage reviews (gates) release its budget in pesos, so they limit only expenses in pesos. A
 * contribution in kind is received and used by its value. It pays for nothing, and so uses none of the released budget.
 */
@NamedInterface("contribution")
@NullMarked
package org.hito.finance.contribution;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
