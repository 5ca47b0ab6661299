/** Minutes of a vote that was held in writing, without a session. */
@NullMarked
package org.hito.council.minutes.writtenvote;

import org.jspecify.annotations.NullMarked;
