/** The form handlers and the task scope of {@code firm-call}. They contain no business rules. */
@NullMarked
package org.hito.firms.question.process;

import org.jspecify.annotations.NullMarked;
