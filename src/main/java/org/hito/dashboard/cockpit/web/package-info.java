/** The cockpit as a page and as data. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.cockpit.web;
