/**
 * Manages firm events, at which firms meet others to do business: invitations, planned meetings and attendance. Owns
 * the BPMN process {@code encounter}.
 */
@NamedInterface("event")
@NullMarked
package org.hito.firms.event;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
