/** What comes next in an initiative and who can do it, also where no task waits for it. */
@NamedInterface("next")
@NullMarked
package org.hito.dashboard.next;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
