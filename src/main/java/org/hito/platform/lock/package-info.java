/** Lets work take turns: changes to one initiative, heavy reads, and whatever needs much memory. See ADR 23. */
@NullMarked
package org.hito.platform.lock;

import org.jspecify.annotations.NullMarked;
