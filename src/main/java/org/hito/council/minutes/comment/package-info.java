/** The period in which members comment on draft minutes, and their comments. */
@NamedInterface("minutes")
@NullMarked
package org.hito.council.minutes.comment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
