package org.hito.admin;

import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.engine.ModelIncidents;
import org.hito.workflow.engine.StuckJobs;
import org.hito.workflow.external.ExternalTasks;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.springframework.stereotype.Component;

/** Alerts administrators on their start page to everything that {@link Incidents} lists. */
@Component
class IncidentsPendingActions implements PendingActions {

    private final StuckJobs jobs;
    private final ModelIncidents modelIncidents;
    private final People people;
    private final ExternalTasks externalTasks;
    private final JobItems scheduled;

    IncidentsPendingActions(
            StuckJobs jobs,
            ModelIncidents modelIncidents,
            People people,
            ExternalTasks externalTasks,
            JobItems scheduled) {
        this.jobs = jobs;
        this.modelIncidents = modelIncidents;
        this.people = people;
        this.externalTasks = externalTasks;
        this.scheduled = scheduled;
    }

    @Override
    public List<PendingAction> mine() {
        int stuck = people.current().has(Role.ADMINISTRATOR)
                ? jobs.all().size()
                        + modelIncidents.open().size()
                        + externalTasks.countStuck()
                        + scheduled.failures().size()
                : 0;
        return stuck == 0
                ? List.of()
                : List.of(new PendingAction(
                        "upkeep.incidents.awaited", Map.of("count", String.valueOf(stuck)), "/incidents"));
    }
}
