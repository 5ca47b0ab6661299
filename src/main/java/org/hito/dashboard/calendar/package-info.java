/** The calendar of milestones, votes, sessions, conditions, reviews and tasks, as a page and as an iCalendar feed. */
@NullMarked
package org.hito.dashboard.calendar;

import org.jspecify.annotations.NullMarked;
