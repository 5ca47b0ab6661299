/** What a director of several initiatives looks at first: where each one is on its way, what slips, and what waits for whom. */
@NullMarked
package org.hito.dashboard.cockpit;

import org.jspecify.annotations.NullMarked;
