package org.hito.creation.progress;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the one step that the page of a phase offers its reader. */
final class NextStepRule {

    private NextStepRule() {}

    /** A step that a colleague has is never offered. */
    static Optional<StepRow> among(List<StepRow> rows) {
        return rows.stream()
                .filter(it -> it.isWritable() && (isOwn(it) || isFree(it)))
                .min(Comparator.comparingInt(NextStepRule::rank));
    }

    /** An open step that nobody has is the director's first concern. Unless it is written already, a colleague first drafts her own. */
    private static int rank(StepRow row) {
        if (row.state() == StepState.OPEN) {
            boolean directs =
                    row.found().initiative().directing().equals(row.found().reader());
            return isOwn(row) ? 0 : directs || row.isReady() ? 1 : 4;
        }
        return (isOwn(row) ? 2 : 5) + (row.state() == StepState.DRAFTED ? 1 : 0);
    }

    private static boolean isOwn(StepRow row) {
        return row.worker().filter(row.found().reader()::equals).isPresent();
    }

    private static boolean isFree(StepRow row) {
        return row.worker().isEmpty()
                && (row.state() == StepState.OPEN
                        || (row.assignment() == null && row.step().kind() == PhaseStep.Kind.REQUIRED));
    }
}
