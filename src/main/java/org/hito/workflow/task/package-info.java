/**
 * Open tasks for a person with their forms, drafts and entries, kept as a projection in the transaction of the engine. It
 * knows no business rule: forms with one have a {@link org.hito.workflow.task.FormHandler}.
 */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
