package org.hito.operation.year.amendment;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.ActionDependencies;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.action.ActionAccess;
import org.hito.operation.year.budget.AmendmentStatus;
import org.hito.operation.year.budget.PlanComparison;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.operation.year.query.ApprovedPlans;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.workflow.teamwork.DirectorTodos;
import org.springframework.stereotype.Component;

/** What follows from a change to an approved plan: questions about an implausible cost or date, and the director's to-do to amend the plan. */
@Component
public class PlanEdits {

    private final ApprovedPlans plans;
    private final YearActions actions;
    private final DirectorTodos todos;
    private final YearSubmissionTexts text;
    private final PlausibilityWarnings warnings;
    private final Amounts amounts;
    private final AuditLog auditLog;
    private final DateFormatter dates;

    PlanEdits(
            ApprovedPlans plans,
            YearActions actions,
            DirectorTodos todos,
            YearSubmissionTexts text,
            PlausibilityWarnings warnings,
            Amounts amounts,
            AuditLog auditLog,
            DateFormatter dates) {
        this.plans = plans;
        this.actions = actions;
        this.todos = todos;
        this.text = text;
        this.warnings = warnings;
        this.amounts = amounts;
        this.auditLog = auditLog;
        this.dates = dates;
    }

    /** Asks about a cost that rises by more than half of the approved budget. */
    void checkCost(OperatingYear year, BigDecimal before, BigDecimal after) {
        BigDecimal budget = plans.of(year).comparison().approvedBudget();
        BigDecimal rise = after.subtract(before);
        if (budget.signum() > 0 && rise.add(rise).compareTo(budget) > 0) {
            warnings.raise("ACTION_COST", amounts.of(after, "COP"), amounts.of(budget, "COP"));
        }
    }

    /** Asks about an action of a new plan that alone costs more than the whole plan of the year before. */
    public void checkNextPlan(OperatingYear before, List<YearAction> plan) {
        BigDecimal budget =
                actions.of(before.id()).stream().map(PlanComparison::cost).reduce(BigDecimal.ZERO, BigDecimal::add);
        plan.stream()
                .filter(it -> budget.signum() > 0 && PlanComparison.cost(it).compareTo(budget) > 0)
                .forEach(it -> warnings.raise(
                        "PLAN_COST", it.name(), amounts.of(PlanComparison.cost(it), "COP"), amounts.of(budget, "COP")));
    }

    /** Asks about an action that has no day in the year of its plan. */
    public void checkDates(OperatingYear year, String action, LocalDate start, LocalDate end) {
        if (start.getYear() > year.number() || end.getYear() < year.number()) {
            warnings.raise(
                    "ACTION_OUTSIDE_YEAR", action, dates.day(start), dates.day(end), String.valueOf(year.number()));
        }
    }

    /** Frees the actions that wait for one that is about to leave the plan. */
    void release(OperatingYear year, UUID leaving) {
        List<YearAction> plan = actions.of(year.id());
        for (YearAction released : ActionDependencies.releasedBy(leaving, plan)) {
            actions.change(released);
            auditLog.record(PlanActionAudit.changed(
                    year, OperationAuditEvents.ACTION_RELEASED, ActionAccess.in(plan, released.id()), released));
        }
    }

    /** Keeps one to-do open for as long as the changes since the last approval need an amendment. */
    public void changed(OperatingYear year) {
        ApprovedPlans.PlanState state = plans.of(year);
        boolean needed = state.amendment() == AmendmentStatus.NEEDED && year.status() == YearStatus.APPROVED;
        String key = "amend " + year.id() + " " + state.basis().number();
        if (needed) {
            todos.raise(
                    key,
                    year.initiative(),
                    text.message("operation.todo.amend", String.valueOf(year.number())),
                    text.message("operation.todo.amend.details"));
        }
        todos.setDone(key, !needed);
    }
}
