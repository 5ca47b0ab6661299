package org.hito.workflow.teamwork;

import java.time.LocalDate;
import java.util.UUID;

/** A piece of work outside any process that one team member gives to another, or notes for themselves. */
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
        String createdByName) {

    public String path() {
        return "/todos/" + id;
    }
}
