/** Votes that somebody recorded for a member, and objections to them. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.recordedvote;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
