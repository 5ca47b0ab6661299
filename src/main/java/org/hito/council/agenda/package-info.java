/**
 * A body's upcoming work: its next session, the matters waiting for the next agenda as shown on the convener's start page,
 * and the session facts that rounds need.
 */
@NamedInterface("agenda")
@NullMarked
package org.hito.council.agenda;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
