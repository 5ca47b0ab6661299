/** The forms of the short path, and the commands and task handlers that receive them. */
@NamedInterface("small")
@NullMarked
package org.hito.project.small.process;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
