/**
 * The results of the commitments of phase I (Q35): kept or not, with hours and money. Owns the model
 * {@code commitment-check}.
 */
@NamedInterface("commitment")
@NullMarked
package org.hito.firms.commitment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
