package org.hito.creation.milestone.process;

import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.ReopenedMilestones;
import org.hito.creation.phase.Reopening;
import org.hito.initiative.TeamRole;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/** Assigns the tasks about a reopened milestone to the director. */
@Component
class ReopeningTasks implements TaskScopes {

    /** The working days allowed for answering the council; Hito's own choice. */
    private static final int TERM = 10;

    private final ReopenedMilestones reopenedMilestones;
    private final WorkingDays days;
    private final Clock clock;

    ReopeningTasks(ReopenedMilestones reopenedMilestones, WorkingDays days, Clock clock) {
        this.reopenedMilestones = reopenedMilestones;
        this.days = days;
        this.clock = clock;
    }

    @Override
    public Set<String> processes() {
        return Set.of(PhaseModels.REOPENING);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        Reopening reopening = reopenedMilestones.get(UUID.fromString(businessKey));
        return new TaskScope(
                reopening.initiative(),
                null,
                days.endOfWorkingDay(TERM, clock.instant()),
                Map.of(TeamRole.DIRECTOR.modelName(), reopening.initiative()));
    }
}
