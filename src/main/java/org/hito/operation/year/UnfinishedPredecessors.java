package org.hito.operation.year;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.ActionDependencies;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.springframework.stereotype.Component;

/**
 * Finds the unfinished actions that a plan action must wait for. An action may still be reported as started; the early start
 * is then logged with those predecessors.
 */
@Component
public class UnfinishedPredecessors {

    private final YearActions actions;
    private final AuditLog auditLog;

    UnfinishedPredecessors(YearActions actions, AuditLog auditLog) {
        this.actions = actions;
        this.auditLog = auditLog;
    }

    /** The action's unfinished predecessors. */
    public List<YearAction> awaited(OperatingYear operatingYear, UUID action) {
        return awaited(actions.of(operatingYear.id()), action);
    }

    /** The unfinished predecessors of an action that is in progress. */
    public static List<YearAction> notAwaited(List<YearAction> plan, YearAction action) {
        return action.ahead() || action.done() ? List.of() : awaited(plan, action.id());
    }

    private static List<YearAction> awaited(List<YearAction> plan, UUID action) {
        List<UUID> places = plan.stream().map(YearAction::id).toList();
        return places.contains(action)
                ? ActionDependencies.of(plan).awaited().get(places.indexOf(action)).stream()
                        .map(plan::get)
                        .filter(it -> !it.done())
                        .toList()
                : List.of();
    }

    /** @param begun all actions that one report started; a predecessor that the same report finished counts as done */
    public void logEarlyStarts(OperatingYear operatingYear, Collection<UUID> begun) {
        if (begun.isEmpty()) {
            return;
        }
        List<YearAction> plan = actions.of(operatingYear.id());
        plan.stream()
                .filter(it -> begun.contains(it.id()) && !awaited(plan, it.id()).isEmpty())
                .forEach(it ->
                        auditLog.record(YearAuditWriter.of(operatingYear, OperationAuditEvents.ACTION_DID_NOT_WAIT)
                                .with("action", it.name())
                                .with(
                                        "awaited",
                                        awaited(plan, it.id()).stream()
                                                .map(YearAction::name)
                                                .collect(Collectors.joining("; ")))));
    }
}
