/** Reads data as of a past date: earlier versions of rows, and the requests that ask for them with {@code ?at=}. */
@NullMarked
package org.hito.platform.past;

import org.jspecify.annotations.NullMarked;
