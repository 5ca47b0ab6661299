/** The page and the REST endpoint of the departure simulation. */
@NullMarked
package org.hito.dashboard.departure.web;

import org.jspecify.annotations.NullMarked;
