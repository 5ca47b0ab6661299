/** Opens, drafts, validates and completes the form of a task. */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.form;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
