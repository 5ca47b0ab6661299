/** An initiative's progress through the four phases: the current phase, planned dates, holds, remarks to answer, and closure. */
@NamedInterface("phase")
@NullMarked
package org.hito.creation.phase;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
