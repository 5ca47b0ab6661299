package org.hito.operation.year.action;

import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.team.DirectorChanged;
import org.hito.initiative.team.SuccessorFinder;
import org.hito.initiative.team.TeamChanged;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.plan.YearAction;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.PlanActionAudit;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.document.YearSubmissionTexts;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.teamwork.DirectorTodos;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Gives the unfinished plan actions of somebody who has left the team to their successor. An owner is a name, so actions are found by the
 * person's name. If nobody was chosen, they go to the director, who is asked who takes them over.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class ActionHandover {

    private final OperatingYearRepository years;
    private final YearActions actions;
    private final SuccessorFinder successors;
    private final People people;
    private final DirectorTodos todos;
    private final YearSubmissionTexts text;
    private final AuditLog auditLog;
    private final ActionLinks links;

    ActionHandover(
            OperatingYearRepository years,
            YearActions actions,
            SuccessorFinder successors,
            People people,
            DirectorTodos todos,
            YearSubmissionTexts text,
            AuditLog auditLog,
            ActionLinks links) {
        this.years = years;
        this.actions = actions;
        this.successors = successors;
        this.people = people;
        this.todos = todos;
        this.text = text;
        this.auditLog = auditLog;
        this.links = links;
    }

    @EventListener
    public void on(TeamChanged change) {
        if (!change.joined()) {
            handOver(change.initiative(), change.person(), change.successor());
        }
    }

    /** An acting director takes over no actions. */
    @EventListener
    public void on(DirectorChanged change) {
        if (change.kind() != null && change.until() == null) {
            handOver(change.initiative(), change.director(), change.to());
        }
    }

    private void handOver(UUID initiative, UUID leaver, @Nullable UUID chosen) {
        for (OperatingYear year : years.open(initiative)) {
            if (year.status() == YearStatus.APPROVED) {
                successors
                        .in(initiative, chosen, role -> true)
                        .filter(it -> !it.remaining().contains(leaver))
                        .ifPresent(it -> {
                            List<String> moved = reassign(years.lock(year.id()), name(leaver), name(it.person()));
                            if (chosen == null && !moved.isEmpty()) {
                                todos.raise(
                                        "leaver " + leaver + " " + year.id(),
                                        initiative,
                                        text.message("operation.todo.leaver", String.valueOf(year.number())),
                                        text.message(
                                                "operation.todo.leaver.details",
                                                name(leaver),
                                                String.join("\n", moved)));
                            }
                        });
            }
        }
    }

    private List<String> reassign(OperatingYear year, String from, String to) {
        List<YearAction> owned = actions.of(year.id()).stream()
                .filter(it -> !it.done() && NameNormaliser.of(it.owner()).equals(NameNormaliser.of(from)))
                .toList();
        for (YearAction action : owned) {
            links.withdrawIfAny(new PlannedAction(year, action));
            actions.reassign(action.id(), to);
            auditLog.record(PlanActionAudit.entry(year, OperationAuditEvents.ACTION_HANDED_OVER, action)
                    .with(PlanActionAudit.OWNER, to));
        }
        return owned.stream().map(it -> "• " + it.name()).toList();
    }

    private String name(UUID person) {
        return people.find(person).map(PersonView::displayName).orElseThrow();
    }
}
