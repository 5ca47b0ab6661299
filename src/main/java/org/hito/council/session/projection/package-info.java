/** What the officers put on a session's projector, and who in the room may not see it yet. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.projection;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
