/** The search across all record types. */
@NullMarked
package org.hito.dashboard.search;

import org.jspecify.annotations.NullMarked;
