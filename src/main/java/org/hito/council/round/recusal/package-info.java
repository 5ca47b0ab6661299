/** Conflicts of interest: declaring one, claiming one and ruling on the claim. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.recusal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
