/** Runs the upgrade steps of other modules once, and their {@code @Scheduled} methods from the end of startup until shutdown. */
@NullMarked
package org.hito.platform.scheduling;

import org.jspecify.annotations.NullMarked;
