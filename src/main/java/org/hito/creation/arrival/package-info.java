/** Initiatives that lived before they came here: brought in where they stand, and confirmed once by their council. */
@NamedInterface("arrival")
@NullMarked
package org.hito.creation.arrival;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
