/** Opens, adjourns, resumes and closes a round, and publishes each change as an event. */
@NamedInterface("round")
@NullMarked
package org.hito.council.round.lifecycle;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
