/** The submitted answers of forms, their history, and the reviews that cover them. */
@NamedInterface("task")
@NullMarked
package org.hito.workflow.task.answer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
