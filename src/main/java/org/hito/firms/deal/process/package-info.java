/** How {@code encounter} and {@code firm-call} ask for what firms sold. It translates and holds no rule. */
@NullMarked
package org.hito.firms.deal.process;

import org.jspecify.annotations.NullMarked;
