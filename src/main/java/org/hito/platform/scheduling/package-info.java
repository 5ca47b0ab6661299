/** Runs the methods that other modules mark with {@code @Scheduled}, from the end of startup until shutdown. */
@NullMarked
package org.hito.platform.scheduling;

import org.jspecify.annotations.NullMarked;
