/** The form handler of the justification. It contains no business rules. */
@NullMarked
package org.hito.creation.gap.process;

import org.jspecify.annotations.NullMarked;
