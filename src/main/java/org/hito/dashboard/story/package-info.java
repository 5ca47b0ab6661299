/** An initiative's story in a few dozen sentences. It stores nothing, and each line follows its record's read rule. */
@NullMarked
package org.hito.dashboard.story;

import org.jspecify.annotations.NullMarked;
