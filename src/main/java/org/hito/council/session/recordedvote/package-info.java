/** Votes that a secretary records for a member, by phone or by show of hands, and the member's objection. */
@NamedInterface("session")
@NullMarked
package org.hito.council.session.recordedvote;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
