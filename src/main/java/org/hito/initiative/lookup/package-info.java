/** Interfaces through which a module reads facts about an initiative from a module that it may not depend on. */
@NamedInterface("lookup")
@NullMarked
package org.hito.initiative.lookup;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
