/** Lists what changed between two submissions of a matter, for briefs and dossiers. */
@NamedInterface("comparison")
@NullMarked
package org.hito.council.comparison;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
