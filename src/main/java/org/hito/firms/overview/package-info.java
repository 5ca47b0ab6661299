/** Needs, who may leave and what came of it, side by side for the team of an initiative. */
@NullMarked
package org.hito.firms.overview;

import org.jspecify.annotations.NullMarked;
