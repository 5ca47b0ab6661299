package org.hito.project.register;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A project that is neither completed nor cancelled.
 *
 * @param stopped whether a lapsed condition of the council freezes its money
 * @param deliverableDue the earliest due date of its open deliverables; null unless it is in execution and has one
 */
public record RunningProject(
        UUID id,
        UUID initiative,
        String name,
        boolean held,
        boolean stopped,
        @Nullable LocalDate deliverableDue) {}
