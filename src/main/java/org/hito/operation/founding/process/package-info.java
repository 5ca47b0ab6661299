/** The forms, delegates and task scope of the model {@code founding}. They contain no business rules. */
@NullMarked
package org.hito.operation.founding.process;

import org.jspecify.annotations.NullMarked;
