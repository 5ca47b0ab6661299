/**
 * Connects the BPMN process {@code commitment-check}, which asks the director whether organisations kept their
 * commitments, to the application. Contains no business rules.
 */
@NullMarked
package org.hito.firms.commitment.process;

import org.jspecify.annotations.NullMarked;
