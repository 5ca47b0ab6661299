/** The tasks that a session agrees on and its minutes record. */
@NullMarked
package org.hito.council.minutes.actionitem;

import org.jspecify.annotations.NullMarked;
