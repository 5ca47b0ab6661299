/** Gate decisions as their readers see them: the list across projects, and the brief of one gate. */
@NamedInterface("decision")
@NullMarked
package org.hito.project.decision;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
