/** The planned dates of milestones, and the history of moved dates. */
@NamedInterface("schedule")
@NullMarked
package org.hito.initiative.schedule;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
