/** The import of initiatives that began before Hito: they start in their current phase, and their council confirms them once. */
@NamedInterface("arrival")
@NullMarked
package org.hito.creation.arrival;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
