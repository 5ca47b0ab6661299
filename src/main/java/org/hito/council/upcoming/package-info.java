/**
 * A body's upcoming work: its next session, the matters waiting for the next agenda as shown on the convener's start page,
 * and the session facts that rounds need.
 */
@NamedInterface("upcoming")
@NullMarked
package org.hito.council.upcoming;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
