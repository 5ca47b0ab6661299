/** Tells a process's history on its diagram: who did each step, when, and what was decided. */
@NamedInterface("diagram")
@NullMarked
package org.hito.history.diagram;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
