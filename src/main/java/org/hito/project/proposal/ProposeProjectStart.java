package org.hito.project.proposal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.Redirect;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.StateConflict;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command behind the form and REST endpoint with which a member of an initiative's team or of a working group
 * proposes a project. {@link ProposeProject} creates the project.
 */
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
public class ProposeProjectStart
        implements FormCommand<Initiative, Project>, SubjectLoader<Initiative>, ApiView<Project, ProjectView> {

    private final ProposeProject proposeProject;
    private final ProjectAccess access;
    private final MessageSource texts;
    private final JsonMapper json;
    private final Initiatives initiatives;
    private final InitiativeAccess initiativeAccess;
    private final ProposalFlashMessage flashMessage;
    private final ReadProject read;

    ProposeProjectStart(
            ProposeProject proposeProject,
            ProjectAccess access,
            MessageSource texts,
            JsonMapper json,
            Initiatives initiatives,
            InitiativeAccess initiativeAccess,
            ProposalFlashMessage flashMessage,
            ReadProject read) {
        this.proposeProject = proposeProject;
        this.access = access;
        this.texts = texts;
        this.json = json;
        this.initiatives = initiatives;
        this.initiativeAccess = initiativeAccess;
        this.flashMessage = flashMessage;
        this.read = read;
    }

    /** Members of a working group propose without seeing the initiative, so only the permission hides it from outsiders. */
    @Override
    public Initiative find(Target target) {
        if (!target.hasId()) {
            throw new BadInput("problem.form-needs-initiative");
        }
        return initiatives.get(target.id("problem.initiative-not-found"));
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
        return access.permissionToPropose(initiative);
    }

    @Override
    public FormPrefill prefill(Initiative subject) {
        UUID initiative = subject.id();
        List<FormOption> groups = access.proposingGroups(initiative).stream()
                .map(it -> new FormOption(it.id().toString(), it.theme()))
                .toList();
        return access.inTeam(initiative)
                ? new FormPrefill(
                        null,
                        Map.of(
                                "groups",
                                Stream.concat(Stream.of(none()), groups.stream())
                                        .toList()))
                : new FormPrefill(json.createObjectNode().put("group", first(groups)), Map.of("groups", groups));
    }

    /** The user's last open group may have just been closed. */
    private static String first(List<FormOption> groups) {
        return groups.stream()
                .findFirst()
                .orElseThrow(() -> new StateConflict("problem.group-closed"))
                .value();
    }

    private FormOption none() {
        return new FormOption(
                ProposeProjectForm.NO_GROUP,
                texts.getMessage("project.no-group", null, LocaleContextHolder.getLocale()));
    }

    @Override
    public Project execute(Initiative subject, FormInput input) {
        UUID initiative = subject.id();
        ProposeProjectForm form = input.validate(
                ProposeProjectForm.class,
                answers -> answers.text("group")
                                        .filter(it -> !it.equals(ProposeProjectForm.NO_GROUP))
                                        .isPresent()
                                || access.inTeam(initiative)
                        ? List.of()
                        : List.of(FieldError.of("group", "required")));
        return proposeProject.execute(
                form.proposal(initiative), form.criteriaAnswers(), input.form().form(), input.data());
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Initiative initiative, Model model) {
        return initiativeAccess.seesMoreThanName(initiative) ? standard : standard.back("/projects", initiative.name());
    }

    @Override
    public Redirect redirect(Initiative initiative, Project project, Redirect standard) {
        return standard.to("/projects/" + project.id()).notice(flashMessage.of(project));
    }

    @Override
    public String location(Project project) {
        return "/api/projects/" + project.id();
    }

    @Override
    public ProjectView view(Project project) {
        return read.of(project.id());
    }
}
