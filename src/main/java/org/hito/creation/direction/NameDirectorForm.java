package org.hito.creation.direction;

import java.time.LocalDate;
import org.hito.initiative.team.DirectorChangeKind;
import org.jspecify.annotations.Nullable;

/**
 * The form that names a successor or an acting director.
 *
 * @param person username
 * @param until the last day of an acting director; null for a successor
 */
record NameDirectorForm(
        DirectorChangeKind kind, String person, @Nullable LocalDate until, String grounds) {}
