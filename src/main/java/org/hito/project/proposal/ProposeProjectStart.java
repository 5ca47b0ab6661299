package org.hito.project.proposal;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ShortPathLimit;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.command.StartDrafts;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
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
    private final ShortPathLimit limit;
    private final StartDrafts drafts;

    ProposeProjectStart(Support support, ProposeProject proposeProject, ShortPathLimit limit, StartDrafts drafts) {
        super(support);
        this.proposeProject = proposeProject;
        this.limit = limit;
        this.drafts = drafts;
    }

    @Override
    protected ObjectNode repeating(Project earlier) {
        return ProposeProjectForm.describing(earlier, earlier.budget()::total);
    }

    /** What the other stages do not cost belongs to the execution. */
    @Override
    protected ObjectNode costing(BigDecimal amount, ObjectNode initial) {
        BigDecimal execution = amount.subtract(amountOf(initial.deepCopy().without("executionEstimate")));
        return initial.deepCopy().put("executionEstimate", execution.signum() > 0 ? execution : amount);
    }

    @Override
    protected BigDecimal amountOf(ObjectNode answers) {
        return Stream.of("screeningCost", "formulationCost", "executionEstimate", "closingEstimate")
                .map(it -> answers.path(it).asDecimal(BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Takes over what the user wrote in the short form, if that was refused for its amount. */
    @Override
    public PreparedForm preselect(PreparedForm form, Initiative initiative, Target target) {
        PreparedForm costed = super.preselect(form, initiative, target);
        return outgrownDraft(initiative)
                .map(it -> costed.withAnswers(costed.data().deepCopy().setAll(carried(it))))
                .orElse(costed);
    }

    private Optional<ObjectNode> outgrownDraft(Initiative initiative) {
        return drafts.readable(drafts.form(ProjectModels.SMALL_PROPOSAL, initiative.id()))
                .map(StartDrafts.DraftJson::data)
                .filter(it -> !limit.allows(it.path("amount").asDecimal(BigDecimal.ZERO)));
    }

    private static ObjectNode carried(ObjectNode small) {
        ObjectNode answers = small.deepCopy().retain("name", "kind", "summary", "bottleneck", "group");
        answers.put("shared", small.path("shared").asBoolean(false));
        answers.putArray("results").add(small.deepCopy().retain("result", "baseline", "target"));
        return answers;
    }

    @Override
    protected Project propose(Initiative initiative, @Nullable Project repeated, FormInput input) {
        ProposeProjectForm form =
                input.validate(ProposeProjectForm.class, it -> support.forms().checkGroup(initiative.id(), it));
        Project project = proposeProject.execute(
                form.proposal(initiative.id()), form.criteriaAnswers(), repeated, input, _ -> {});
        outgrownDraft(initiative)
                .filter(it -> it.path("name").asString("").strip().equals(project.name()))
                .ifPresent(_ -> drafts.drop(drafts.form(ProjectModels.SMALL_PROPOSAL, initiative.id())));
        return project;
    }
}
