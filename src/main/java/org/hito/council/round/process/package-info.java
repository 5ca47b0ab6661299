/** The delegates, form handlers and beans that the {@code council-approval} process calls. They contain no business rules. */
@NullMarked
package org.hito.council.round.process;

import org.jspecify.annotations.NullMarked;
