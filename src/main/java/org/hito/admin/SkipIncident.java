package org.hito.admin;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.identity.People;
import org.springframework.http.HttpStatus;

/** An administrator skips a failed process step. The council is shown that the step was waived. */
@CommandRoute(
        name = "skip-incident",
        summary = "Skip a step with an incident, with reasons",
        page = "/incidents/{id}/skip",
        operation = "incident_skip",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "upkeep.incidents.skipped")
class SkipIncident extends IncidentCommand<ReasonRequest> {

    private final IncidentRepairs repairs;

    SkipIncident(IncidentRepairs repairs, People people) {
        super(people);
        this.repairs = repairs;
    }

    @Override
    public None execute(String incident, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        repairs.skip(incident, grounds);
        return None.NONE;
    }
}
