/**
 * Users' tasks. Hito keeps its own copy of Camunda's tasks, updated in the engine's transaction. No package here
 * contains business rules: a form that needs them has a {@link org.hito.workflow.task.form.FormHandler}.
 */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
