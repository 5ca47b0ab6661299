/** Totals of what firms gained from initiatives in a period. They name no firm. */
@NamedInterface("totals")
@NullMarked
package org.hito.firms.totals;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
