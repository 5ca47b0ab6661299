/** The pages and REST endpoints of the timeline. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.timeline.web;
