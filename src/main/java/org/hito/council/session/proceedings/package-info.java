/** The course of a running session: opening an agenda item, counting its votes, remarks and closing. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.proceedings;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
