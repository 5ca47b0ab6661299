package org.hito.admin;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.identity.People;
import org.springframework.http.HttpStatus;

/** An administrator closes a task that is open twice. The process goes on in the other one. */
@CommandRoute(
        name = "remove-duplicate-step",
        summary = "Remove the duplicate of a step that is open twice, with reasons",
        page = "/incidents/{id}/remove",
        operation = "incident_remove",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "upkeep.incidents.removed")
@Irreversible("confirm.remove-duplicate-step")
class RemoveDuplicateStep extends IncidentCommand<ReasonRequest> {

    private final IncidentRepairs repairs;

    RemoveDuplicateStep(IncidentRepairs repairs, People people) {
        super(people);
        this.repairs = repairs;
    }

    @Override
    public None execute(String incident, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        repairs.removeDuplicate(incident, grounds);
        return None.NONE;
    }
}
