/** The events that tell other modules what has happened to an initiative. */
@NamedInterface("event")
@NullMarked
package org.hito.initiative.event;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
