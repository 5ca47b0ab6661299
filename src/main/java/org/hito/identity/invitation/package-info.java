/** Invitations of new users, who accept through a single-use link. */
@NamedInterface("invitation")
@NullMarked
package org.hito.identity.invitation;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
