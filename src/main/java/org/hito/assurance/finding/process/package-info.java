/** The form handlers and the scope of the tasks of {@code audit-finding}. They translate and hold no rule. */
@NullMarked
package org.hito.assurance.finding.process;

import org.jspecify.annotations.NullMarked;
