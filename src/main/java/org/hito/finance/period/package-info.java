/** Closes and reopens an initiative's financial years, and checks every financial change against the closed ones. */
@NamedInterface("period")
@NullMarked
package org.hito.finance.period;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
