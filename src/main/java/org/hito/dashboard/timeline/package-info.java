/** The timeline, a director's overview of several initiatives: their progress, delays and pending work. */
@NullMarked
package org.hito.dashboard.timeline;

import org.jspecify.annotations.NullMarked;
