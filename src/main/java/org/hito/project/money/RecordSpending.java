package org.hito.project.money;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.finance.contribution.MoneyRefusals;
import org.hito.finance.ledger.Spending;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.BadInput;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectTrail;
import org.hito.project.register.Projects;
import org.hito.workflow.task.Answers;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.springframework.http.HttpStatus;

/** The team records what a project has spent, up to the amount that its gates have released. The project is locked first, so that two requests cannot both spend the last of it. */
@CommandRoute(
        name = "record-spending",
        summary = "Record money that a project has spent",
        page = "/projects/{id}/spendings/new",
        api = "POST /api/projects/{id}/spendings",
        operation = "spending_record",
        status = HttpStatus.CREATED,
        notice = "project.spent")
@CommandForm(title = "project.spend", lead = "project.spend.lead")
public class RecordSpending implements FormCommand<Project, Spending>, SubjectLoader<Project> {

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
    public Project find(Target target) {
        if (!target.hasId()) {
            throw new BadInput("problem.form-needs-project");
        }
        return access.visible(target.id("problem.project-not-found"));
    }

    @Override
    public String page(Project project) {
        return "/projects/" + project.id();
    }

    @Override
    public String title(Project project) {
        return project.name();
    }

    @Override
    public UUID initiative(Project project) {
        return project.initiative();
    }

    @Override
    public Permission permission(Project project) {
        return team.memberPermission(project.initiative());
    }

    @Override
    public Permission precondition(Project project) {
        return money.permission(project);
    }

    @Override
    public Spending execute(Project project, FormInput input) {
        return refusals.telling(
                () -> spend(project.id(), input),
                input.raw(),
                () -> ProjectTrail.of(project, "project.spending-refused"));
    }

    @Override
    public String location(Spending spending) {
        return "/api/projects/" + spending.project() + "/spendings";
    }

    private Spending spend(UUID id, FormInput input) {
        Project project = projects.locked(id);
        RecordSpendingForm form = input.validate(RecordSpendingForm.class, answers -> wrong(project, answers));
        Spending spending = new Spending(
                UUID.randomUUID(),
                id,
                form.amount(),
                form.spentOn(),
                form.concept(),
                form.payee(),
                form.contractNumber(),
                form.invoiceNumber(),
                form.budgetLine(),
                form.purpose().name(),
                null,
                Objects.requireNonNullElse(form.evidence(), List.of()),
                currentActor.person(),
                clock.instant());
        money.spend(project, spending);
        trail.record(ProjectTrail.of(project, "project.money-spent")
                .with("expense", spending.id().toString())
                .with("amount", spending.amount())
                .with("payee", spending.payee())
                .with("contractNumber", spending.contractNumber())
                .with("invoiceNumber", spending.invoiceNumber())
                .with("budgetLine", spending.budgetLine())
                .with("concept", spending.concept())
                .with("spentOn", spending.spentOn().toString())
                .with("documents", spending.evidence())
                .with("spentFor", spending.purpose())
                .with("recordedAt", spending.recordedAt().toString())
                .reference(input.form().reference()));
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
