/** Changing an indicator's baseline: the team proposes it and the council decides. */
@NamedInterface("change")
@NullMarked
package org.hito.results.change;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
