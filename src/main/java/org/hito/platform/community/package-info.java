/** The chamber's own facts: its name, colour, time zone, holidays and working days. */
@NullMarked
package org.hito.platform.community;

import org.jspecify.annotations.NullMarked;
