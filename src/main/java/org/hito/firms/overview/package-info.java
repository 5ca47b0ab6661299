/** The team's overview of an initiative's needs, their outcomes and the firms that may leave. */
@NullMarked
package org.hito.firms.overview;

import org.jspecify.annotations.NullMarked;
