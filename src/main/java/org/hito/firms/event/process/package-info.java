/** Delegates and form handlers of the model {@code encounter}. They contain no business rules. */
@NullMarked
package org.hito.firms.event.process;

import org.jspecify.annotations.NullMarked;
