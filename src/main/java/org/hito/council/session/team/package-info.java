/** What a team sees of a session that has one of its matters on the agenda. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.team;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
