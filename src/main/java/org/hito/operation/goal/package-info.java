/** Regional goals, and the links to them from plan actions, projects and indicators. */
@NamedInterface("goal")
@NullMarked
package org.hito.operation.goal;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
