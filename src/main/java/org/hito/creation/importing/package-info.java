/** The import of initiatives that began before Hito: they start in their current phase, and their council confirms them once. */
@NamedInterface("importing")
@NullMarked
package org.hito.creation.importing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
