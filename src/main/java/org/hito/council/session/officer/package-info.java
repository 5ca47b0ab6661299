/** Decides who acts as chair and as secretary of a session. */
@NullMarked
package org.hito.council.session.officer;

import org.jspecify.annotations.NullMarked;
