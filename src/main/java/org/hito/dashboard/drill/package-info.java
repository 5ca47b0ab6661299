/** What an initiative would lose if an institution left, told before it happens. Nothing here writes. */
@NullMarked
package org.hito.dashboard.drill;

import org.jspecify.annotations.NullMarked;
