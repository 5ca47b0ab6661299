/** Forms that belong to no task, because they run a command or start a process. */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.command;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
