/** The form handlers and the scope of the tasks of {@code firm-call}. They translate and hold no rule. */
@NullMarked
package org.hito.firms.question.process;

import org.jspecify.annotations.NullMarked;
