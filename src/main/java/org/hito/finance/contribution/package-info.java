/**
 * What organisations pledge to an initiative or to one of its projects, in cash or in kind, and what is received and spent.
 *
 * <p>Nothing is converted: a contribution is received and spent in the currency of its pledge. A rate of our own would be a figure
 * that nobody gave, and would change totals that were already reported. Gates release pesos, so they limit only expenses in pesos.
 * A contribution in kind is received and used by its value. It pays for nothing, and so uses none of what gates release.
 */
@NamedInterface("contribution")
@NullMarked
package org.hito.finance.contribution;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
