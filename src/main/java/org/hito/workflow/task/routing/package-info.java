/** Decides who may do a task, and keeps that current when the engine, a team or a user changes. */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.routing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
