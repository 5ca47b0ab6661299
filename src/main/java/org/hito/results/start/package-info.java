/** The baselines of a project or action, frozen when its execution starts. */
@NamedInterface("start")
@NullMarked
package org.hito.results.start;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
