/** The form handler of a call about a payment. It translates and holds no rule. */
@NullMarked
package org.hito.firms.reminder.process;

import org.jspecify.annotations.NullMarked;
