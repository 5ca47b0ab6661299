package org.hito.admin;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.identity.People;
import org.springframework.http.HttpStatus;

/** An administrator retries a failed process step. */
@CommandRoute(
        name = "retry-incident",
        summary = "Retry a failed process step",
        page = "/incidents/{id}/retry",
        operation = "incident_retry",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "upkeep.incidents.retried")
class RetryIncident extends IncidentCommand<ReasonRequest> {

    private final IncidentRepairs repairs;

    RetryIncident(IncidentRepairs repairs, People people) {
        super(people);
        this.repairs = repairs;
    }

    @Override
    public None execute(String incident, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        repairs.retry(incident, grounds);
        return None.NONE;
    }
}
