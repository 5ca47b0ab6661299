/** Connects the models {@code encounter} and {@code firm-call} to the sales follow-up. Contains no business rules. */
@NullMarked
package org.hito.firms.deal.process;

import org.jspecify.annotations.NullMarked;
