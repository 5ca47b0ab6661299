/** The form handler of a call about a payment. It contains no business rules. */
@NullMarked
package org.hito.firms.reminder.process;

import org.jspecify.annotations.NullMarked;
