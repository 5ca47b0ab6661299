/** The form handler and task scope of {@code coming-end}. They contain no business rules. */
@NullMarked
package org.hito.operation.continuity.process;

import org.jspecify.annotations.NullMarked;
