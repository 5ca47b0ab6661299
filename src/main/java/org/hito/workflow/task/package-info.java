/**
 * Users' tasks with their forms, drafts and submitted answers. Hito keeps its own copy of Camunda's tasks, updated in
 * the engine's transaction. This package contains no business rules: a form that needs them has a
 * {@link org.hito.workflow.task.FormHandler}.
 */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
