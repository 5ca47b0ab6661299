package org.hito.organisation.enrolment.process;

import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.organisation.enrolment.Enrolments;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.springframework.stereotype.Component;

/** Assigns an enrolment's tasks to the initiative's team. */
@Component
class EnrolmentTasks implements TaskScopes {

    /** The working days within which an enrolment should be decided. Hito's own choice. */
    private static final int TERM = 10;

    private final Enrolments enrolments;
    private final WorkingDays days;
    private final Clock clock;

    EnrolmentTasks(Enrolments enrolments, WorkingDays days, Clock clock) {
        this.enrolments = enrolments;
        this.days = days;
        this.clock = clock;
    }

    @Override
    public Set<String> processes() {
        return Set.of("firm-enrolment");
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        UUID initiative = enrolments.ofTask(UUID.fromString(businessKey)).initiative();
        return new TaskScope(
                initiative,
                null,
                days.endOfWorkingDay(TERM, clock.instant()),
                Map.of("director", initiative, "professional", initiative));
    }
}
