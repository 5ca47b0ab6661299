/** Finds the firms that are likely to leave an initiative and explains why, so that the team can act. */
@NullMarked
package org.hito.firms.leaving;

import org.jspecify.annotations.NullMarked;
