/** Everything that has a day, side by side: milestones, votes, sessions, conditions, reviews and tasks; as a page and for phones. */
@NullMarked
package org.hito.dashboard.calendar;

import org.jspecify.annotations.NullMarked;
