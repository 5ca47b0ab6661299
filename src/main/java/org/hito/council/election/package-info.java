/** Elections and choices among options: submitting them to a body and applying their results. */
@NullMarked
package org.hito.council.election;

import org.jspecify.annotations.NullMarked;
