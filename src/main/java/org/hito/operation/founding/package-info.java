/**
 * Founds what phase III designed (Q28, Q29, Q31): the advisory council, the director's appointment and working groups. It
 * runs in parallel with phase IV and the operating years, and blocks neither.
 */
@NullMarked
package org.hito.operation.founding;

import org.jspecify.annotations.NullMarked;
