package org.hito.admin;

import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.workflow.engine.StuckJobs;
import org.hito.workflow.external.ExternalTasks;
import org.springframework.http.HttpStatus;

/** Retries a process step that has failed too often. The subject is the id of the step's job or external task. */
@CommandRoute(
        name = "retry-incident",
        summary = "Retry a failed process step",
        page = "/incidents/{id}/retry",
        operation = "incident_retry",
        status = HttpStatus.NO_CONTENT,
        notice = "upkeep.incidents.retried")
public class RetryIncident implements ButtonCommand<String, None>, SubjectLoader<String> {

    private final StuckJobs jobs;
    private final People people;
    private final Trail trail;
    private final ExternalTasks externalTasks;

    RetryIncident(StuckJobs jobs, People people, Trail trail, ExternalTasks externalTasks) {
        this.jobs = jobs;
        this.people = people;
        this.trail = trail;
        this.externalTasks = externalTasks;
    }

    @Override
    public String find(Target target) {
        return target.text("id");
    }

    @Override
    public String page(String job) {
        return "/incidents";
    }

    @Override
    public Permission permission(String job) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(String job) {
        if (!externalTasks.retry(job)) {
            jobs.retry(job);
        }
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "upkeep.retried").with("job", job));
        return None.NONE;
    }
}
