/** The errors and warnings that a user can act on, each with its HTTP status. */
@NullMarked
package org.hito.platform.problem;

import org.jspecify.annotations.NullMarked;
