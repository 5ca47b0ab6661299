/** Sends HTTP requests to addresses that an administrator entered. */
@NullMarked
package org.hito.platform.network;

import org.jspecify.annotations.NullMarked;
