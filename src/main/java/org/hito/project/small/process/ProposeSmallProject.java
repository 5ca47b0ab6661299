package org.hito.project.small.process;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.platform.CurrentUser;
import org.hito.project.proposal.ProposalCommand;
import org.hito.project.proposal.ProposalForms;
import org.hito.project.proposal.ProposeProject;
import org.hito.project.register.GateDeciders;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.ProjectPath;
import org.hito.project.register.Projects;
import org.hito.project.register.Proposal;
import org.hito.project.register.ShortPathLimit;
import org.hito.project.small.ImmediateApproval;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.ObjectNode;

/** Proposes a project that takes the short path, and approves it at once if its proposer may and wants to. */
@CommandRoute(
        name = ProjectModels.SMALL_PROPOSAL,
        summary = "Propose a small project",
        page = "/initiatives/{id}/small-projects/new",
        api = "POST /api/initiatives/{id}/small-projects",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/projects")
@CommandForm(title = "project.propose.small", lead = "project.propose.small.lead", button = "project.propose.do")
@LocksInitiative
public class ProposeSmallProject extends ProposalCommand {

    private final ProposeProject proposeProject;
    private final SmallProjectPlans plans;
    private final ShortPathLimit limit;
    private final ImmediateApproval approval;
    private final GateDeciders deciders;
    private final Projects projects;
    private final CurrentUser currentUser;

    ProposeSmallProject(
            Support support,
            ProposeProject proposeProject,
            SmallProjectPlans plans,
            ShortPathLimit limit,
            ImmediateApproval approval,
            GateDeciders deciders,
            Projects projects,
            CurrentUser currentUser) {
        super(support);
        this.proposeProject = proposeProject;
        this.plans = plans;
        this.limit = limit;
        this.approval = approval;
        this.deciders = deciders;
        this.projects = projects;
        this.currentUser = currentUser;
    }

    @Override
    public PreparedForm adjust(PreparedForm form, Initiative initiative) {
        return form.withSchema(approval.offer(form.schema(), deciders.ofProposalBy(currentUser.person(), initiative)));
    }

    @Override
    protected ObjectNode repeating(Project earlier) {
        return ProposeSmallProjectForm.describing(earlier);
    }

    @Override
    protected ObjectNode costing(BigDecimal amount, ObjectNode initial) {
        return initial.deepCopy().put("amount", amount);
    }

    @Override
    protected BigDecimal amountOf(ObjectNode answers) {
        return answers.path("amount").asDecimal(BigDecimal.ZERO);
    }

    @Override
    protected Project propose(Initiative initiative, @Nullable Project repeated, FormInput input) {
        ProposeSmallProjectForm form = input.validate(
                ProposeSmallProjectForm.class, it -> support.forms().checkGroup(initiative.id(), it));
        if (!limit.allows(form.amount())) {
            input.reject(
                    List.of(new FieldError("amount", "max", Map.of("kind", "small-project", "limit", limit.amount()))));
        }
        input.reject(plans.check(initiative.id(), form));
        Proposal proposal = new Proposal(
                initiative.id(),
                ProposalForms.group(form.group()),
                form.idea(),
                form.results(),
                form.parts(BigDecimal.ZERO),
                ProjectPath.SHORT);
        UUID id = proposeProject
                .execute(proposal, form.criteriaAnswers(), repeated, input, it -> plans.apply(it, form))
                .id();
        if (Boolean.TRUE.equals(form.approve())) {
            approval.approve(id);
        }
        return projects.get(id);
    }
}
