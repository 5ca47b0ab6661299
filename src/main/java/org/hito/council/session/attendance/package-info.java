/** Who attends a session and in which office: members, substitutes, guests and apologies, with later corrections. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.attendance;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
