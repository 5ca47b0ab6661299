/** The totals of an initiative, which every page, report and table shows. */
@NamedInterface("totals")
@NullMarked
package org.hito.finance.totals;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
