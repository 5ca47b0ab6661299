package org.hito.project.proposal;

import org.hito.command.Redirect;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.project.register.Project;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.springframework.ui.Model;
import tools.jackson.databind.node.ObjectNode;

/** The base of the two commands that start a proposal from an earlier project of the initiative. */
public abstract class RepetitionCommand implements FormCommand<Project, Project> {

    private final ProposalCommand proposal;

    protected RepetitionCommand(ProposalCommand proposal) {
        this.proposal = proposal;
    }

    @Override
    public Permission permission(Project earlier) {
        return Permission.granted()
                .unless(
                        !proposal.support.access().seesWork(earlier),
                        () -> new NotAllowed("problem.project-work-not-visible"))
                .and(proposal.permission(initiative(earlier)));
    }

    @Override
    public FormPrefill prefill(Project earlier) {
        ObjectNode initial = proposal.repeating(earlier)
                .put("name", earlier.name())
                .put("kind", earlier.idea().kind().name());
        return proposal.support.forms().prefill(earlier.initiative(), initial);
    }

    @Override
    public PreparedForm adjust(PreparedForm form, Project earlier) {
        return proposal.adjust(form, initiative(earlier));
    }

    @Override
    public PreparedForm preselect(PreparedForm form, Project earlier, Target target) {
        return proposal.preselect(form, initiative(earlier), target);
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Project earlier, Model model) {
        return proposal.support.forms().warningOfOtherAmount(standard, proposal::amountOf);
    }

    @Override
    public Project execute(Project earlier, FormInput input) {
        return proposal.propose(initiative(earlier), earlier, input);
    }

    @Override
    public Redirect redirect(Project earlier, Project project, Redirect standard) {
        return proposal.support.forms().redirect(project, standard);
    }

    @Override
    public String location(Project project) {
        return proposal.location(project);
    }

    private Initiative initiative(Project earlier) {
        return proposal.support.initiatives().get(earlier.initiative());
    }
}
