/** What the page of a task shows beside its form, and where it leads afterwards. */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.page;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
