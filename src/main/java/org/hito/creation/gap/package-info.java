/** Keeps the justification of a milestone's gaps in step with what the checks find, until the milestone is submitted. */
@NullMarked
package org.hito.creation.gap;

import org.jspecify.annotations.NullMarked;
