/**
 * The forms, delegates and task assignment of the BPMN process {@code founding}, which sets up an initiative's advisory
 * council, director and working groups. They contain no business rules.
 */
@NullMarked
package org.hito.operation.founding.process;

import org.jspecify.annotations.NullMarked;
