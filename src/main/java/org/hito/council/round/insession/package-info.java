/** Rounds that are held in a session, and the moves between a written vote and a session. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.insession;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
