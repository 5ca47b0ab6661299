/** Computes an initiative's financial totals for all pages, reports and exported tables. */
@NamedInterface("totals")
@NullMarked
package org.hito.finance.totals;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
