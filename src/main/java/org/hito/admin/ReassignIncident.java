package org.hito.admin;

import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.workflow.assignment.Assignees;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

/** An administrator assigns a task that is blocked by an incident (a process failure) to one person. */
@CommandRoute(
        name = "reassign-incident",
        summary = "Give a task with an incident to another person, with reasons",
        page = "/incidents/{id}/reassign",
        operation = "incident_reassign",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "upkeep.incidents.reassigned")
class ReassignIncident extends IncidentCommand<ReassignIncident.Reassignment> {

    /** @param person a username */
    public record Reassignment(
            @Nullable String person, @Nullable String grounds) {}

    private final IncidentRepairs repairs;
    private final Assignees assignees;

    ReassignIncident(IncidentRepairs repairs, People people, Assignees assignees) {
        super(people);
        this.repairs = repairs;
        this.assignees = assignees;
    }

    @Override
    public None execute(String incident, Reassignment input, InputCheck check) {
        Optional<UUID> person = Optional.ofNullable(input.person()).flatMap(assignees::person);
        if (person.isEmpty()) {
            check.add(FieldError.of("person", StringUtils.hasText(input.person()) ? "option" : "required"));
        }
        String grounds = check.grounds(input.grounds());
        check.validate();
        repairs.reassign(incident, person.orElseThrow(), grounds);
        return None.NONE;
    }
}
