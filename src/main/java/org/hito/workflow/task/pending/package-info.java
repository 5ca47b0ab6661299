/**
 * What waits for a user besides the engine's tasks: pending actions and notifications, with the counts of what is due.
 */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.pending;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
