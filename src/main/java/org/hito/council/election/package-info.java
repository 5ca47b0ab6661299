/** Elections and choices among options: submitting them to a body and applying their results. */
@NamedInterface("election")
@NullMarked
package org.hito.council.election;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
