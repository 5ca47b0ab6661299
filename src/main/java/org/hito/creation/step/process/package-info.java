/** The form handlers of the phases' steps. They contain no business rules. */
@NullMarked
package org.hito.creation.step.process;

import org.jspecify.annotations.NullMarked;
