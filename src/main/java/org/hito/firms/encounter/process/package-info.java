/** Delegates and form handlers of {@code encounter}. They translate and hold no rule. */
@NullMarked
package org.hito.firms.encounter.process;

import org.jspecify.annotations.NullMarked;
