package org.hito.operation.year;

import java.time.LocalDate;
import java.util.List;
import org.hito.operation.plan.YearAction;

/** An initiative's operating year, usually the running one, with the actions of its annual plan. */
public record RunningYear(OperatingYear year, List<YearAction> actions) {

    public long done() {
        return actions.stream().filter(YearAction::done).count();
    }

    /** PROPOSED until the plan is approved, then OVERDUE or the action's status. */
    public String stateOf(YearAction action, LocalDate today) {
        if (year.approvedAt() == null) {
            return "PROPOSED";
        }
        return action.late(today) ? "OVERDUE" : action.status().name();
    }

    public long overdue(LocalDate today) {
        return actions.stream().filter(it -> it.late(today)).count();
    }
}
