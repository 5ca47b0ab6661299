/**
 * The delegates and form handlers of the BPMN process {@code encounter}, which runs a firm event. They contain no
 * business rules.
 */
@NullMarked
package org.hito.firms.event.process;

import org.jspecify.annotations.NullMarked;
