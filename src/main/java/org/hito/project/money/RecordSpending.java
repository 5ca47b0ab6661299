package org.hito.project.money;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.funding.MoneyRefusals;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectTrail;
import org.hito.project.register.Projects;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.FormPrefill;
import org.hito.command.SentForm;
import org.hito.workflow.task.StartForm;
import org.hito.workflow.task.StartForms;
import org.hito.workflow.task.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Director and professional record what a project spends, no more than gates have released. The row of the project is locked
 * first, so that two at once cannot both take the last of it.
 */
@Component
public class RecordSpending implements StartForm {

    private static final String FORM = "record-spending";

    private final StartForms forms;
    private final ProjectAccess access;
    private final TeamAccess team;
    private final Projects projects;
    private final ReleasedMoney money;
    private final NoMoneyToFirms noMoneyToFirms;
    private final CommunityCalendar calendar;
    private final MoneyRefusals refusals;
    private final Trail trail;
    private final CurrentActor currentActor;
    private final Clock clock;

    RecordSpending(
            StartForms forms,
            ProjectAccess access,
            TeamAccess team,
            Projects projects,
            ReleasedMoney money,
            NoMoneyToFirms noMoneyToFirms,
            CommunityCalendar calendar,
            MoneyRefusals refusals,
            Trail trail,
            CurrentActor currentActor,
            Clock clock) {
        this.forms = forms;
        this.access = access;
        this.team = team;
        this.projects = projects;
        this.money = money;
        this.noMoneyToFirms = noMoneyToFirms;
        this.calendar = calendar;
        this.refusals = refusals;
        this.trail = trail;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    @Override
    public FormPrefill prefill(@Nullable UUID project) {
        if (project == null) {
            throw new BadInput("problem.form-needs-project");
        }
        team.permission(access.visible(project).initiative()).require();
        return FormPrefill.NONE;
    }

    @Override
    public Permission permission(@Nullable UUID project) {
        return permission(projects.get(Objects.requireNonNull(project)));
    }

    /** For whoever sees the project. */
    public Permission permission(Project project) {
        Permission permission = team.permission(project.initiative());
        return permission.isGranted() ? money.permission(project) : permission;
    }

    /** The form for somebody who is about to fill it in. */
    public TaskForms.Handed offered(UUID project) {
        return forms.offered(FORM, project);
    }

    /** The form that was handed out to the acting person. */
    public TaskForms.Handed handed(UUID project) {
        return forms.handed(FORM, project);
    }

    /** The same of what a client sent, which may hold the data of the form and nothing else. */
    public Spending submitted(UUID project, SentForm sent) {
        handed(project);
        return submitted(project, forms.data(FORM, sent));
    }

    public Spending submitted(UUID id, ObjectNode sent) {
        return refusals.telling(
                () -> spent(id, sent), sent, () -> ProjectTrail.of(projects.get(id), "project.spending-refused"));
    }

    private Spending spent(UUID id, ObjectNode sent) {
        TaskForms.Handed handed = handed(id);
        Project project = projects.locked(id);
        StartForms.Filled<RecordSpendingForm> filled = forms.accept(
                handed, sent, project.initiative(), RecordSpendingForm.class, answers -> wrong(project, answers));
        RecordSpendingForm form = filled.form();
        Spending spending = new Spending(
                UUID.randomUUID(),
                id,
                form.amount(),
                form.spentOn(),
                form.concept(),
                form.payee(),
                form.purpose().name(),
                null,
                Objects.requireNonNullElse(form.evidence(), List.of()),
                currentActor.person(),
                clock.instant());
        money.spend(project, spending);
        trail.record(ProjectTrail.of(project, "project.money-spent")
                .with("amount", spending.amount())
                .with("payee", spending.payee())
                .with("concept", spending.concept())
                .with("spentOn", spending.spentOn().toString())
                .with("documents", spending.evidence())
                .with("spentFor", spending.purpose())
                .with("recordedAt", spending.recordedAt().toString())
                .reference(filled.handed().form().reference()));
        return spending;
    }

    private List<FieldError> wrong(Project project, Answers answers) {
        List<FieldError> errors = new ArrayList<>(noMoneyToFirms.check(project, answers));
        errors.addAll(answers.notAhead("spentOn", calendar));
        errors.addAll(answers.notBefore(
                "spentOn", calendar.dayOf(project.budget().since().orElse(project.proposedAt()))));
        return errors;
    }
}
