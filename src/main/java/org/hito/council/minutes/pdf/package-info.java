/** The PDF of minutes, with its signature block, its proofs and its extracts. */
@NamedInterface("minutes")
@NullMarked
package org.hito.council.minutes.pdf;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
