package org.hito.project.proposal;

import java.math.BigDecimal;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The base of the two commands with which a member of an initiative's team or of a working group proposes a project. */
public abstract class ProposalCommand
        implements FormCommand<Initiative, Project>, SubjectLoader<Initiative>, ApiView<Project, ProjectView> {

    /** What both commands need. */
    @Component
    public record Support(Initiatives initiatives, ProjectAccess access, ReadProject read, ProposalForms forms) {}

    protected final Support support;

    protected ProposalCommand(Support support) {
        this.support = support;
    }

    /** The answers that repeat an earlier project: never its ratings, pledges, dates or files. */
    protected abstract ObjectNode repeating(Project earlier);

    /** The answers for a project of this amount. */
    protected abstract ObjectNode costing(BigDecimal amount, ObjectNode initial);

    /** The budget that these answers add up to. */
    protected abstract BigDecimal amountOf(ObjectNode answers);

    protected abstract Project propose(Initiative initiative, @Nullable Project repeated, FormInput input);

    /** Members of a working group propose without seeing the initiative, so only the permission hides it from outsiders. */
    @Override
    public Initiative find(Target target) {
        if (!target.hasId()) {
            throw new BadInput("problem.form-needs-initiative");
        }
        return support.initiatives().get(target.id("problem.initiative-not-found"));
    }

    @Override
    public String page(Initiative initiative) {
        return "/initiatives/" + initiative.id();
    }

    @Override
    public String title(Initiative initiative) {
        return initiative.name();
    }

    @Override
    public UUID initiative(Initiative initiative) {
        return initiative.id();
    }

    @Override
    public Permission permission(Initiative initiative) {
        return support.access().permissionToPropose(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return support.forms().prefill(initiative.id(), JsonNodeFactory.instance.objectNode());
    }

    @Override
    public PreparedForm preselect(PreparedForm form, Initiative initiative, Target target) {
        return ProposalForms.amount(target)
                .map(it -> form.withAnswers(costing(it, form.initial())))
                .orElse(form);
    }

    @Override
    public Project execute(Initiative initiative, FormInput input) {
        return propose(initiative, null, input);
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Initiative initiative, Model model) {
        return support.forms().warningOfOtherAmount(support.forms().layout(standard, initiative), this::amountOf);
    }

    @Override
    public Redirect redirect(Initiative initiative, Project project, Redirect standard) {
        return support.forms().redirect(project, standard);
    }

    @Override
    public String location(Project project) {
        return "/api/projects/" + project.id();
    }

    @Override
    public ProjectView view(Project project) {
        return support.read().of(project.id());
    }
}
