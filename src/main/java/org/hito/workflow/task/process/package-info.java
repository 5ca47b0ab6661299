/** Service tasks that any of the chamber's models may use. */
@NullMarked
package org.hito.workflow.task.process;

import org.jspecify.annotations.NullMarked;
