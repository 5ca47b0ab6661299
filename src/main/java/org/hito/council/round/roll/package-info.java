/** Who may vote in a round and who may be elected, as seats change. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.roll;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
