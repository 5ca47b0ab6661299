package org.hito.firms.commitment.process;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.firms.commitment.CommitmentChecks;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/**
 * Assigns to an initiative's director the task of recording whether organisations kept their commitments, and sets its
 * due date.
 */
@Component
class CommitmentTasks implements TaskScopes {

    /** The working days that the director has to record the results (Hito's own choice). */
    private static final int TO_TELL = 10;

    private final CommitmentChecks checks;
    private final WorkingDays days;

    CommitmentTasks(CommitmentChecks checks, WorkingDays days) {
        this.checks = checks;
        this.days = days;
    }

    @Override
    public Set<String> processes() {
        return Set.of(CommitmentChecks.PROCESS);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        UUID ask = UUID.fromString(businessKey);
        UUID initiative = checks.initiative(ask);
        return new TaskScope(
                initiative, null, days.endOfWorkingDay(TO_TELL, checks.askedAt(ask)), Map.of("director", initiative));
    }
}
