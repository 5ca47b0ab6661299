/** The approval of minutes, by the chair or by a vote at a later session. */
@NamedInterface("minutes")
@NullMarked
package org.hito.council.minutes.approval;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
