/** The delegates of the phase checks. They contain no business rules. */
@NullMarked
package org.hito.creation.check.process;

import org.jspecify.annotations.NullMarked;
