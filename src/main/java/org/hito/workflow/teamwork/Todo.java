package org.hito.workflow.teamwork;

import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A piece of work that one team member gives to another, or notes for themselves.
 *
 * @param organisation the firm that it follows up, or null
 * @param repeats null unless completing it creates the next one
 * @param repeatDay the series' day of the month, if the month of the due date is too short for it
 * @param step the step of a creation phase for which the assignee is responsible, or null
 */
public record Todo(
        UUID id,
        UUID initiative,
        String initiativeName,
        String title,
        String details,
        UUID assignee,
        String assigneeName,
        LocalDate due,
        boolean done,
        UUID createdBy,
        String createdByName,
        @Nullable UUID organisation,
        @Nullable Recurrence repeats,
        @Nullable Integer repeatDay,
        @Nullable String step) {

    Optional<Recurrence.Occurrence> next(LocalDate today) {
        return Optional.ofNullable(repeats).map(it -> it.next(new Recurrence.Occurrence(due, repeatDay), today));
    }

    public String path() {
        return "/todos/" + id;
    }
}
