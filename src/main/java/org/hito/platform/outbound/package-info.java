/** Sends HTTP requests to addresses that an administrator entered. */
@NullMarked
package org.hito.platform.outbound;

import org.jspecify.annotations.NullMarked;
