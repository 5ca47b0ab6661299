/** The steps of a phase as its team sees them: their states, who is responsible, and drafts written ahead. */
@NamedInterface("progress")
@NullMarked
package org.hito.creation.progress;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
