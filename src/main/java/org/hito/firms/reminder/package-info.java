/** Reminds firms of what they owe for services (Q37), and keeps when they say they pay. */
@NullMarked
package org.hito.firms.reminder;

import org.jspecify.annotations.NullMarked;
