/** The timeline, a director's overview of several initiatives: their progress, delays and pending work. */
@NullMarked
package org.hito.dashboard.cockpit;

import org.jspecify.annotations.NullMarked;
