package org.hito.operation.year.action;

import org.hito.audit.AuditLog;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.springframework.stereotype.Component;

/** Keeps an action of a plan that was made ahead at the progress of the action that it continues, until it gets a report of its own. */
@Component
public class ContinuedProgress {

    private final OperatingYearRepository years;
    private final YearActions actions;
    private final AuditLog auditLog;

    ContinuedProgress(OperatingYearRepository years, YearActions actions, AuditLog auditLog) {
        this.years = years;
        this.actions = actions;
        this.auditLog = auditLog;
    }

    /** A finished action is left to the director, who gets a to-do, because next year's may be a new edition of it. */
    public void follow(OperatingYear year, YearAction before, YearAction after) {
        if (after.done() || after.progress() == before.progress()) {
            return;
        }
        years.open(year.initiative()).stream()
                .filter(it -> it.number() == year.number() + 1)
                .map(it -> years.lock(it.id()))
                .forEach(next -> actions.of(next.id()).stream()
                        .filter(it -> it.name().equals(before.name())
                                && it.progress() == before.progress()
                                && it.note() == null)
                        .forEach(it -> store(next, it, after.progress())));
    }

    private void store(OperatingYear year, YearAction action, int progress) {
        YearAction advanced = action.progressed(progress, null);
        actions.change(advanced);
        auditLog.record(PlanActionAudit.progressEntry(year, OperationAuditEvents.ACTION_TOLD, action, advanced, null));
    }
}
