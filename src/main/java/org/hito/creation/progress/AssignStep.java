package org.hito.creation.progress;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.identity.PersonView;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.workflow.teamwork.Colleagues;
import org.hito.workflow.teamwork.StepTodos;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

/** Makes a member of the team responsible for a step. That excludes nobody, and moves no milestone. */
@CommandRoute(
        name = "assign-step",
        summary = "Give a step of a phase to a team member, with a target date; for the director",
        page = "/initiatives/{id}/steps/{step}/assignment",
        status = HttpStatus.NO_CONTENT,
        errors = CommandRoute.Errors.ALL,
        notice = "phase.assigned")
public class AssignStep implements InputCommand<TeamStep, AssignStep.StepAssignment, None> {

    public record StepAssignment(
            @Schema(description = "The username of a team member who may do the step") @Nullable
            String responsible,

            @Schema(format = "date") @Nullable String target) {}

    private final InitiativeAccess access;
    private final Colleagues colleagues;
    private final StepTodos todos;

    AssignStep(InitiativeAccess access, Colleagues colleagues, StepTodos todos) {
        this.access = access;
        this.colleagues = colleagues;
        this.todos = todos;
    }

    @Override
    public Permission permission(TeamStep step) {
        return access.permission(step.initiative(), TeamRole.DIRECTOR).and(step.assignable());
    }

    @Override
    public None execute(TeamStep step, StepAssignment input, InputCheck check) {
        UUID initiative = step.initiative().id();
        Optional<PersonView> person = colleagues.of(initiative).stream()
                .filter(it -> step.holders().contains(it.id()) && it.username().equals(input.responsible()))
                .findFirst();
        if (person.isEmpty()) {
            check.add(FieldError.of("responsible", StringUtils.hasText(input.responsible()) ? "option" : "required"));
        }
        LocalDate target = check.day("target", input.target());
        check.validate();
        todos.assign(
                initiative,
                step.step().form(),
                step.title(),
                person.orElseThrow().id(),
                target);
        return None.NONE;
    }
}
