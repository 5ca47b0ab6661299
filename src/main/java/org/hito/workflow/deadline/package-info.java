/** Due dates that do not belong to a process task. Features declare them, and the calendar and the task list read them. */
@NamedInterface("deadline")
@NullMarked
package org.hito.workflow.deadline;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
