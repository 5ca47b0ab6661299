package org.hito.operation.year.amendment;

import java.math.BigDecimal;
import java.util.List;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.form.FieldError;
import org.hito.form.RowRule;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.budget.PlanComparison;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Adds an action to an initiative's approved annual plan during the year. The plan document that the council approved
 * stays unchanged.
 */
@CommandRoute(
        name = "add-action",
        summary = "Add an action to the approved plan of the running year",
        page = "/initiatives/{id}/actions/new",
        api = "POST /api/initiatives/{id}/actions",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/years",
        notice = "quick.action.added")
@CommandForm(title = "quick.action")
public class AddAction implements FormCommand<Initiative, YearAction> {

    private final TeamAccess team;
    private final OperatingYearRepository operatingYearRepository;
    private final YearActions actions;
    private final CommunityCalendar calendar;
    private final AuditLog auditLog;
    private final PlanEdits edits;

    AddAction(
            TeamAccess team,
            OperatingYearRepository operatingYearRepository,
            YearActions actions,
            CommunityCalendar calendar,
            AuditLog auditLog,
            PlanEdits edits) {
        this.team = team;
        this.operatingYearRepository = operatingYearRepository;
        this.actions = actions;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.edits = edits;
    }

    @Override
    public Permission permission(Initiative initiative) {
        Permission member = team.permission(initiative);
        return member.unless(member.isGranted() && approved(initiative).isEmpty(), AddAction::noRunningYear);
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return FormPrefill.of(JsonNodeFactory.instance
                .objectNode()
                .put("start", calendar.today().toString()));
    }

    @Override
    public YearAction execute(Initiative initiative, FormInput input) {
        AddActionForm form = input.validate(AddActionForm.class, AddAction::endsBeforeStart);
        YearAction action = form.action();
        OperatingYear operatingYear =
                operatingYearRepository.change(yearOf(initiative, action).id(), OperatingYear::requireUnderWay);
        int position = actions.reportRows(operatingYear.id()).size();
        // The quarterly report has one row for each action.
        if (position >= RowRule.MAX_ROWS) {
            throw new StateConflict("problem.plan-full", RowRule.MAX_ROWS);
        }
        edits.checkCost(operatingYear, BigDecimal.ZERO, PlanComparison.cost(action));
        edits.checkDates(operatingYear, action.name(), action.start(), action.end());
        actions.add(operatingYear.id(), position, action);
        auditLog.record(PlanActionAudit.added(operatingYear, OperationAuditEvents.ACTION_ADDED, action)
                .with("grounds", form.grounds())
                .with("owner", action.owner())
                .with("date", action.end().toString())
                .with("data", input.data())
                .reference(input.form().reference()));
        edits.changed(operatingYear);
        return action;
    }

    private List<OperatingYear> approved(Initiative initiative) {
        return operatingYearRepository.open(initiative.id()).stream()
                .filter(it -> it.status() == YearStatus.APPROVED)
                .toList();
    }

    /** The running year, unless the action starts in next year, whose plan is already approved. */
    private OperatingYear yearOf(Initiative initiative, YearAction action) {
        List<OperatingYear> approved = approved(initiative);
        return approved.stream()
                .filter(it -> !it.hasBegun(calendar.today())
                        && it.number() == action.start().getYear())
                .findFirst()
                .or(() -> OperatingYear.running(approved, calendar.today()))
                .orElseThrow(AddAction::noRunningYear);
    }

    static List<FieldError> endsBeforeStart(Answers answers) {
        return answers.day("start")
                .map(start -> answers.notBefore("end", start))
                .orElse(List.of());
    }

    private static StateConflict noRunningYear() {
        return new StateConflict("problem.no-running-year");
    }
}
