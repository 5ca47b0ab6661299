/** Advocacy before governments on behalf of firms (Q23): its mandate, the interest it serves, and its outcome. */
@NullMarked
package org.hito.operation.representation;

import org.jspecify.annotations.NullMarked;
