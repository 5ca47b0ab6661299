/**
 * Sets up the structures that an initiative planned in phase III of its creation: the advisory council, the director's
 * appointment and working groups. This runs in parallel with phase IV and the operating years, and blocks neither.
 */
@NullMarked
package org.hito.operation.founding;

import org.jspecify.annotations.NullMarked;
