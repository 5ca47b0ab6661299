package org.hito.project.proposal;

import java.math.BigDecimal;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.initiative.Initiative;
import org.hito.project.register.Project;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormInput;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.ObjectNode;

/** Proposes a project that takes the full path. {@link ProposeProject} creates it. */
@CommandRoute(
        name = "propose-project",
        summary = "Propose a project",
        page = "/initiatives/{id}/projects/new",
        api = "POST /api/initiatives/{id}/projects",
        operation = "project_propose",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/projects")
@CommandForm(title = "project.propose", lead = "project.propose.lead")
@LocksInitiative
public class ProposeProjectStart extends ProposalCommand {

    private final ProposeProject proposeProject;

    ProposeProjectStart(Support support, ProposeProject proposeProject) {
        super(support);
        this.proposeProject = proposeProject;
    }

    @Override
    protected ObjectNode repeating(Project earlier) {
        return ProposeProjectForm.describing(earlier, earlier.budget()::total);
    }

    /** What the other stages do not cost belongs to the execution. */
    @Override
    protected ObjectNode costing(BigDecimal amount, ObjectNode initial) {
        BigDecimal execution = Stream.of("screeningCost", "formulationCost", "closingEstimate")
                .map(it -> initial.path(it).asDecimal(BigDecimal.ZERO))
                .reduce(amount, BigDecimal::subtract);
        return initial.deepCopy().put("executionEstimate", execution.signum() > 0 ? execution : amount);
    }

    @Override
    protected Project propose(Initiative initiative, @Nullable Project repeated, FormInput input) {
        ProposeProjectForm form =
                input.validate(ProposeProjectForm.class, it -> support.forms().checkGroup(initiative.id(), it));
        return proposeProject.execute(form.proposal(initiative.id()), form.criteriaAnswers(), repeated, input, _ -> {});
    }
}
