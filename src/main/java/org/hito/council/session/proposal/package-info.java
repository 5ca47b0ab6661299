/** Proposals to put a matter on a body's next agenda. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.proposal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
