/** Submits a matter to a body, recalls it, or puts its decision to the vote again. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.matter;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
