/** Lets changes to one initiative take turns, and lets requests wait without holding a database connection. See ADR 23. */
@NullMarked
package org.hito.platform.lock;

import org.jspecify.annotations.NullMarked;
