/** Approval by consent: an agenda item is approved unless a member who is present objects. */
@NullMarked
package org.hito.council.round.consent;

import org.jspecify.annotations.NullMarked;
