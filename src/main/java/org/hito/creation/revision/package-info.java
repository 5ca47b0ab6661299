/** Revisions of an approved strategy: the team rewrites steps of phase II, and they take effect once the council approves. */
@NamedInterface("revision")
@NullMarked
package org.hito.creation.revision;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
