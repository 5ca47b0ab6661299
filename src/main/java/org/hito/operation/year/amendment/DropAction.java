package org.hito.operation.year.amendment;

import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.action.ActionAccess;
import org.hito.operation.year.action.PlannedAction;
import org.hito.operation.year.query.ApprovedPlans;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.http.HttpStatus;

/** Drops an action from an approved plan. It stays visible, and no longer counts. */
@CommandRoute(
        name = "drop-action",
        summary = "Drop an action from an approved plan, with reasons",
        page = "/initiatives/{id}/years/{year:int}/actions/{action}/drop",
        api = "POST /api/initiatives/{id}/years/{year:number}/actions/{action}/drop",
        status = HttpStatus.NO_CONTENT,
        notice = "operation.action.dropped")
@Irreversible("confirm.drop-action")
public class DropAction implements InputCommand<PlannedAction, ReasonRequest, None> {

    private final ApprovedPlans plans;
    private final ActionAccess access;
    private final OperatingYearRepository years;
    private final YearActions actions;
    private final PlanEdits edits;
    private final CommunityCalendar calendar;
    private final AuditLog auditLog;
    private final ExpenseActions expenses;

    DropAction(
            ApprovedPlans plans,
            ActionAccess access,
            OperatingYearRepository years,
            YearActions actions,
            PlanEdits edits,
            CommunityCalendar calendar,
            AuditLog auditLog,
            ExpenseActions expenses) {
        this.plans = plans;
        this.access = access;
        this.years = years;
        this.actions = actions;
        this.edits = edits;
        this.calendar = calendar;
        this.auditLog = auditLog;
        this.expenses = expenses;
    }

    @Override
    public Permission permission(PlannedAction subject) {
        return access.permissionToChange(subject.year());
    }

    @Override
    public None execute(PlannedAction subject, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        OperatingYear year = years.lock(subject.year().id()).requireUnderWay();
        YearAction action =
                ActionAccess.in(actions.of(year.id()), subject.action().id());
        edits.release(year, action.id());
        actions.drop(action.id(), calendar.today());
        auditLog.record(PlanActionAudit.entry(year, OperationAuditEvents.ACTION_DROPPED, action)
                .with(PlanActionAudit.DROPPED_ON, calendar.today().toString())
                .with("grounds", grounds));
        edits.changed(year);
        return None.NONE;
    }

    /** Whether it can be annulled instead, because no council has received it and no expense names it. */
    public boolean canBeAnnulled(PlannedAction subject) {
        return !plans.of(subject.year()).covers(subject.action().id())
                && !expenses.isNamed(subject.action().id());
    }

    @Override
    public Redirect redirect(PlannedAction subject, None result, Redirect standard) {
        return standard.to(subject.year().path());
    }
}
