package org.hito.dashboard.web;

import java.util.List;
import java.util.UUID;
import org.hito.dashboard.next.NextSteps;
import org.hito.dashboard.next.NextSteps.NextStep;
import org.hito.dashboard.status.Level;
import org.hito.dashboard.status.StatusMarks;
import org.hito.workflow.task.routing.ReleaseClaimedTask;
import org.springframework.stereotype.Component;

/** Builds the rows of the list of next steps on the page of an initiative or project. */
@Component
class NextStepRows {

    /**
     * @param release what the reader can do about a task that a colleague has claimed
     * @param level how overdue the task is
     */
    public record Row(NextStep step, ReleaseClaimedTask.Offer release, Level level) {}

    private final NextSteps nextSteps;
    private final ReleaseClaimedTask release;
    private final StatusMarks marks;

    NextStepRows(NextSteps nextSteps, ReleaseClaimedTask release, StatusMarks marks) {
        this.nextSteps = nextSteps;
        this.release = release;
        this.marks = marks;
    }

    List<Row> of(List<NextStep> steps) {
        return steps.stream()
                .map(it -> new Row(it, release.offer(it.task()), marks.task(it.task())))
                .toList();
    }

    List<Row> ofProject(UUID initiative, UUID project) {
        return of(nextSteps.ofProject(initiative, project));
    }
}
