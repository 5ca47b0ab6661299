package org.hito.project.money;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.SharedAuditEvents;
import org.hito.command.CommandRoute;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.finance.contribution.FundedProjects;
import org.hito.finance.contribution.RejectedMovementLogger;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.ProjectExpenses;
import org.hito.finance.ledger.Spending;
import org.hito.finance.period.ClosedYearGuard;
import org.hito.finance.period.LateEntries;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectAuditWriter;
import org.hito.project.register.Projects;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.http.HttpStatus;

/**
 * Records a project's expense, up to the amount that its stage reviews (gates) have released. The project is locked
 * first, so that two requests cannot both spend the last of the money.
 */
@CommandRoute(
        name = "record-spending",
        summary = "Record money that a project has spent",
        page = "/projects/{id}/spendings/new",
        api = "POST /api/projects/{id}/spendings",
        operation = "spending_record",
        status = HttpStatus.CREATED,
        notice = "project.spent")
@CommandForm(title = "project.spend", lead = "project.spend.lead", branching = true)
@LocksInitiative(Projects.INITIATIVE)
public class RecordSpending implements FormCommand<Project, Spending>, SubjectLoader<Project> {

    private final ProjectAccess access;
    private final TeamAccess team;
    private final Projects projects;
    private final ReleasedMoney money;
    private final ExpenseRules rules;
    private final ClosedYearGuard closedYearGuard;
    private final RejectedMovementLogger rejectionLogger;
    private final ProjectExpenses expenses;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final ExpenseActions actions;
    private final EndedProjects ended;
    private final LateEntries lateEntries;

    RecordSpending(
            ProjectAccess access,
            TeamAccess team,
            Projects projects,
            ReleasedMoney money,
            ExpenseRules rules,
            ClosedYearGuard closedYearGuard,
            RejectedMovementLogger rejectionLogger,
            ProjectExpenses expenses,
            CurrentUser currentUser,
            Clock clock,
            ExpenseActions actions,
            EndedProjects ended,
            LateEntries lateEntries) {
        this.access = access;
        this.team = team;
        this.projects = projects;
        this.money = money;
        this.rules = rules;
        this.closedYearGuard = closedYearGuard;
        this.rejectionLogger = rejectionLogger;
        this.expenses = expenses;
        this.currentUser = currentUser;
        this.clock = clock;
        this.actions = actions;
        this.ended = ended;
        this.lateEntries = lateEntries;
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
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Project project) {
        return actions.offer(
                project.running() && !money.inParts(project)
                        ? closedYearGuard.adjust(form, project.initiative())
                        : lateEntries.askForReason(form),
                project.initiative(),
                null);
    }

    @Override
    public Spending execute(Project project, FormInput input) {
        return rejectionLogger.runAndLogRejection(
                () -> spend(project.id(), input),
                input.raw(),
                () -> ProjectAuditWriter.of(project, SharedAuditEvents.PROJECT_SPENDING_REFUSED));
    }

    @Override
    public String location(Spending spending) {
        return "/api/projects/" + spending.project() + "/spendings";
    }

    private Spending spend(UUID id, FormInput input) {
        Project project = projects.locked(id);
        RecordSpendingForm form = input.validate(RecordSpendingForm.class, answers -> rules.check(project, answers));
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
                form.action(),
                form.purpose().name(),
                null,
                Objects.requireNonNullElse(form.evidence(), List.of()),
                currentUser.person(),
                clock.instant());
        money.require(
                project,
                new FundedProjects.Expense(spending.id(), form.concept(), form.spentOn(), form.amount()),
                form.grounds());
        closedYearGuard.announce(project.initiative(), form.grounds(), spending.spentOn());
        expenses.check(project.initiative(), spending);
        expenses.add(
                project.initiative(), project.name(), spending, input.form().reference());
        ended.recorded(project, spending.id(), spending.concept(), form.grounds());
        return spending;
    }
}
