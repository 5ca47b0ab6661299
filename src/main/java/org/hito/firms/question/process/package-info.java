/**
 * The form handlers and task assignment of the BPMN process {@code firm-call}, in which the team phones a firm. They
 * contain no business rules.
 */
@NullMarked
package org.hito.firms.question.process;

import org.jspecify.annotations.NullMarked;
