/** The button and the endpoint that remind a firm. */
@NullMarked
package org.hito.firms.reminder.web;

import org.jspecify.annotations.NullMarked;
