package org.hito.operation.year.web;

import java.time.LocalDate;
import java.util.List;
import org.hito.operation.plan.ActionMove;

/** A preview of the annual plan's actions that move if one action gets a new end date. That action comes first. */
record ActionPreview(List<MovedAction> moves) {

    /** @param workingDays by how much it moves; negative if it moves earlier */
    record MovedAction(String what, LocalDate from, LocalDate to, int workingDays) {}

    static ActionPreview of(List<ActionMove> moves) {
        return new ActionPreview(moves.stream()
                .map(it -> new MovedAction(
                        it.after().name(), it.before().end(), it.after().end(), it.workingDays()))
                .toList());
    }
}
