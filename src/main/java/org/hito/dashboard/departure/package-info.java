/** Simulates what an initiative would lose if an institution left it (the "drill"). Read-only. */
@NullMarked
package org.hito.dashboard.departure;

import org.jspecify.annotations.NullMarked;
