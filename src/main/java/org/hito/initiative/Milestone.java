package org.hito.initiative;

import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.Table;

/**
 * The end of one of an initiative's four creation phases. The phase's work is submitted to a council for approval.
 *
 * @param round how often it was submitted
 * @param planned the date that the director set; nothing stops when it passes
 * @param decided when the council decided on its last submission, or null
 * @param broughtIn whether it was passed before the initiative was imported, so that no vote in Hito decided it
 * @param undocumented whether it was brought in without a record, so that its dates are those of the fourth milestone
 */
@Table("initiative_milestone")
public record Milestone(
        Phase phase,
        MilestoneStatus status,
        int round,
        LocalDate planned,
        @Nullable Instant decided,
        boolean broughtIn,
        boolean undocumented) {

    static Milestone planned(Phase phase, LocalDate date) {
        return new Milestone(phase, MilestoneStatus.PENDING, 0, date, null, false, false);
    }

    /** A milestone that was passed on that day, before the import. */
    static Milestone imported(Phase phase, LocalDate day, Instant at) {
        return new Milestone(phase, MilestoneStatus.APPROVED, 0, day, at, true, false);
    }

    Milestone asUndocumented() {
        return new Milestone(phase, status, round, planned, decided, broughtIn, true);
    }

    Milestone submitted() {
        return new Milestone(phase, MilestoneStatus.SUBMITTED, round + 1, planned, null, false, false);
    }

    Milestone withStatus(MilestoneStatus now) {
        return new Milestone(phase, now, round, planned, decided, broughtIn, undocumented);
    }

    Milestone decided(MilestoneStatus outcome, Instant at) {
        return new Milestone(phase, outcome, round, planned, at, false, false);
    }

    Milestone replanned(LocalDate date) {
        return new Milestone(phase, status, round, date, decided, broughtIn, undocumented);
    }
}
