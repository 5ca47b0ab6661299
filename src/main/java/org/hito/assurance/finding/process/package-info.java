/** The form handlers and task scope of {@code audit-finding}. They contain no business rules. */
@NullMarked
package org.hito.assurance.finding.process;

import org.jspecify.annotations.NullMarked;
