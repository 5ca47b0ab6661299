/** Convenes, moves and cancels sessions. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.convening;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
