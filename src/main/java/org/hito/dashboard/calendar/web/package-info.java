/** The calendar as a page, as data, and as a file that a phone reads again and again. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.calendar.web;
