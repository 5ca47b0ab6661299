package org.hito.creation.phase.web;

import java.time.LocalDate;
import java.util.List;
import org.hito.initiative.schedule.MilestonePlan;

/** A preview of changing a milestone's planned date: the milestones that would move, starting with the changed one. */
public record PlanPreview(List<PlannedMove> moves) {

    /**
     * @param what the milestone, M1 to M4
     * @param workingDays by which it moves; below zero where it becomes earlier
     */
    public record PlannedMove(String what, LocalDate from, LocalDate to, int workingDays) {}

    public static PlanPreview of(List<MilestonePlan.Move> moves) {
        return new PlanPreview(moves.stream()
                .map(it -> new PlannedMove(it.phase().milestone(), it.from(), it.to(), it.workingDays()))
                .toList());
    }
}
