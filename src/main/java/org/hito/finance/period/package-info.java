/** Closed years, and the check that every change of money passes. */
@NamedInterface("period")
@NullMarked
package org.hito.finance.period;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
