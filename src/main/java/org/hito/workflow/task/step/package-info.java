/** The steps of a model, seen through their past, open and future tasks, and the reminders that a model sends. */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.step;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
