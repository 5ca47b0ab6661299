/** The calendar page, its REST endpoint and the iCalendar feed. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.calendar.web;
