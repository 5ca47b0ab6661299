/** The chamber's own groups, and the roles and people to which a model can assign a task. */
@NamedInterface("assignment")
@NullMarked
package org.hito.workflow.assignment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
