package org.hito.dashboard.goal;

import java.util.Comparator;
import java.util.List;
import org.hito.dashboard.status.Level;
import org.hito.dashboard.status.RecordStatus;
import org.hito.operation.goal.Goal;
import org.hito.operation.goal.WorkKind;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the actions, projects and indicators that are linked to one regional goal, limited to what the reader
 * may see.
 *
 * @param goal null for the work that has no active goal
 * @param level the worst status among them; NOT_APPLICABLE if there are none
 */
public record GoalProgress(
        @Nullable Goal goal,
        Level level,
        WorkCount actions,
        WorkCount projects,
        WorkCount indicators,
        List<RecordStatus> work) {

    /** @param achieved actions that are done, projects that are completed, or indicators that are on target */
    public record WorkCount(long achieved, long total) {}

    static GoalProgress of(@Nullable Goal goal, List<RecordStatus> work) {
        return new GoalProgress(
                goal,
                work.stream()
                        .map(RecordStatus::level)
                        .max(Comparator.naturalOrder())
                        .orElse(Level.NOT_APPLICABLE),
                count(work, WorkKind.ACTION),
                count(work, WorkKind.PROJECT),
                count(work, WorkKind.INDICATOR),
                work);
    }

    private static WorkCount count(List<RecordStatus> work, WorkKind kind) {
        List<RecordStatus> all = work.stream().filter(it -> it.kind() == kind).toList();
        return new WorkCount(all.stream().filter(RecordStatus::achieved).count(), all.size());
    }
}
