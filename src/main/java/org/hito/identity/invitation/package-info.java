/** Whoever is to work here is invited, and takes the invitation up by a link that works once. */
@NamedInterface("invitation")
@NullMarked
package org.hito.identity.invitation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
