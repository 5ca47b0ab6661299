/** Builds and changes the agenda of a session, with its files and a body's saved agendas. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.agenda;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
