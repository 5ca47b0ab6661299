/** The check-in page and the guest list endpoint of a firm event. */
@NullMarked
package org.hito.firms.event.web;

import org.jspecify.annotations.NullMarked;
