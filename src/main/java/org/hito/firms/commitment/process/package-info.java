/** The form handler and the scope of the tasks of {@code commitment-check}. They translate and hold no rule. */
@NullMarked
package org.hito.firms.commitment.process;

import org.jspecify.annotations.NullMarked;
