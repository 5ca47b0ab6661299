/**
 * Tracks whether organisations kept the commitments that they made to a new initiative, and the hours and money that
 * they gave. Owns the BPMN process {@code commitment-check}.
 */
@NamedInterface("commitment")
@NullMarked
package org.hito.firms.commitment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
