/** Changes of an initiative's team and director, and the places that are vacant. */
@NamedInterface("team")
@NullMarked
package org.hito.initiative.team;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
