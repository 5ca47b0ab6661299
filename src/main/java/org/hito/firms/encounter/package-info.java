/**
 * Firm events, at which firms meet others to do business: invitations, planned meetings and attendance. Owns the model
 * {@code encounter}.
 */
@NamedInterface("encounter")
@NullMarked
package org.hito.firms.encounter;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
