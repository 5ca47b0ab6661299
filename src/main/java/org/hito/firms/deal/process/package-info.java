/**
 * Connects the BPMN processes {@code encounter} and {@code firm-call} to the code that asks firms what they sold after
 * a firm event. Contains no business rules.
 */
@NullMarked
package org.hito.firms.deal.process;

import org.jspecify.annotations.NullMarked;
