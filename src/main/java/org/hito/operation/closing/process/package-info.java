/** The task form that closes an initiative. It contains no business rules. */
@NullMarked
package org.hito.operation.closing.process;

import org.jspecify.annotations.NullMarked;
