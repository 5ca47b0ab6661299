package org.hito.project.proposal;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.platform.BadInput;
import org.hito.platform.StateMoved;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The form with which somebody of an initiative proposes a project. */
@Component
public class ProposeProjectStart extends StartForms.About<Project> {

    private static final String FORM = "propose-project";

    private final ProposeProject proposeProject;
    private final ProjectAccess access;
    private final MessageSource texts;
    private final JsonMapper json;

    ProposeProjectStart(
            StartForms forms,
            ProposeProject proposeProject,
            ProjectAccess access,
            MessageSource texts,
            JsonMapper json) {
        super(forms);
        this.proposeProject = proposeProject;
        this.access = access;
        this.texts = texts;
        this.json = json;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID initiative) {
        if (initiative == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        access.mustPropose(initiative);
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

    /** The last of the reader's groups may have been closed a moment ago. */
    private static String first(List<FormOption> groups) {
        return groups.stream()
                .findFirst()
                .orElseThrow(() -> new StateMoved("problem.group-closed"))
                .value();
    }

    private FormOption none() {
        return new FormOption(
                ProposeProjectForm.NO_GROUP,
                texts.getMessage("project.no-group", null, LocaleContextHolder.getLocale()));
    }

    /** Holds what was sent against the form and begins the project. */
    @Override
    @Transactional
    public Project submitted(UUID initiative, ObjectNode sent) {
        StartForms.Filled<ProposeProjectForm> filled = forms.accept(
                handed(initiative),
                sent,
                initiative,
                ProposeProjectForm.class,
                answers -> answers.text("group")
                                        .filter(it -> !it.equals(ProposeProjectForm.NO_GROUP))
                                        .isPresent()
                                || access.inTeam(initiative)
                        ? List.of()
                        : List.of(FieldError.of("group", "required")));
        return proposeProject.execute(
                filled.form().proposal(initiative),
                filled.form().told(),
                filled.handed().form(),
                filled.data());
    }
}
