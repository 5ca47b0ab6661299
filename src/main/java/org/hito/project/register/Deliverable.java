package org.hito.project.register;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.Table;

/**
 * Something that a project must produce by a date.
 *
 * @param progress per cent
 * @param deviation any deviation from the plan, and the corrective action
 */
@Table("project_deliverable")
public record Deliverable(
        String deliverable,
        String owner,
        LocalDate startsOn,
        LocalDate dueOn,
        Status status,
        int progress,
        @Nullable String deviation) {

    public enum Status {
        DONE,
        IN_PROGRESS,
        DROPPED
    }

    public static Deliverable planned(String deliverable, String owner, LocalDate startsOn, LocalDate dueOn) {
        return new Deliverable(deliverable, owner, startsOn, dueOn, Status.IN_PROGRESS, 0, null);
    }

    public boolean open() {
        return status == Status.IN_PROGRESS;
    }

    Deliverable withProgress(Progress told) {
        return new Deliverable(
                deliverable,
                owner,
                startsOn,
                dueOn,
                told.status(),
                told.status() == Status.DONE ? 100 : told.progress(),
                told.deviation());
    }

    /** The progress reported for a deliverable at the end of a cycle. */
    public record Progress(
            Status status, int progress, @Nullable String deviation) {}
}
