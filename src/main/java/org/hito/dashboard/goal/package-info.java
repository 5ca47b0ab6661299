/** Progress towards the regional goals. */
@NullMarked
package org.hito.dashboard.goal;

import org.jspecify.annotations.NullMarked;
