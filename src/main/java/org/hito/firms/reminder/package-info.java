/** Reminds firms of what they owe for services, and records the payment dates that they promise. */
@NullMarked
package org.hito.firms.reminder;

import org.jspecify.annotations.NullMarked;
