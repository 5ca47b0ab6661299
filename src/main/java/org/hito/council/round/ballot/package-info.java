/** Casts a ballot, with the conditions and steps that it names. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.ballot;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
