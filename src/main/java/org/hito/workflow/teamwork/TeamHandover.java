package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditLog;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.team.DirectorChanged;
import org.hito.initiative.team.SuccessorFinder;
import org.hito.initiative.team.TeamChanged;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reacts to a change in an initiative's team. It notifies the director and the member concerned. If the member has
 * left, it also releases their claimed tasks and reassigns their open to-dos.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class TeamHandover {

    private final SuccessorFinder successorFinder;
    private final TodoTable todos;
    private final TaskOperations tasks;
    private final Colleagues colleagues;
    private final Team team;
    private final Initiatives initiatives;
    private final People people;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;

    TeamHandover(
            SuccessorFinder successorFinder,
            TodoTable todos,
            TaskOperations tasks,
            Colleagues colleagues,
            Team team,
            Initiatives initiatives,
            People people,
            InAppNotifications inAppNotifications,
            AuditLog auditLog) {
        this.successorFinder = successorFinder;
        this.todos = todos;
        this.tasks = tasks;
        this.colleagues = colleagues;
        this.team = team;
        this.initiatives = initiatives;
        this.people = people;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
    }

    @EventListener
    public void on(TeamChanged change) {
        UUID initiative = change.initiative();
        boolean gone = !change.joined() && !team.has(initiative, change.person());
        if (!change.joined()) {
            tasks.releaseClaims(List.of(change.person()), change.role().modelName(), initiative);
            if (gone) {
                tasks.releaseAllClaims(change.person(), initiative);
            }
            reassignTodos(initiative, change.successor());
        }
        if (initiatives.status(initiative).open()) {
            announce(change);
            if (gone) {
                // Not linked to the initiative, which the person no longer sees.
                inAppNotifications.put(
                        List.of(InAppNotifications.key("person", change.person())),
                        "team.removed",
                        Map.of("name", initiatives.get(initiative).name(), "path", "/initiatives"),
                        null);
            }
        }
    }

    @EventListener
    public void on(DirectorChanged passed) {
        reassignTodos(passed.initiative(), passed.to());
    }

    private void reassignTodos(UUID initiative, @Nullable UUID preferred) {
        successorFinder.in(initiative, preferred, role -> true).ifPresent(handover -> {
            for (Todo todo : todos.reassign(initiative, handover.remaining(), handover.person())) {
                auditLog.record(TeamworkRecords.TODOS.entry(WorkflowAuditEvents.TASK_TODO_EDITED, todo));
                inAppNotifications.withdraw(todo.path());
            }
        });
    }

    private void announce(TeamChanged change) {
        UUID initiative = change.initiative();
        Set<UUID> recipients = team.of(initiative).stream()
                .filter(it -> it.role().accountRole().equals(Optional.of(Role.DIRECTOR))
                        || it.person().equals(change.successor())
                        || change.joined() && it.person().equals(change.person()))
                .map(Team.Member::person)
                .collect(Collectors.toSet());
        colleagues.send(
                (change.joined() ? "team.joined." : "team.left.")
                        + change.role().accountRole().orElseThrow(),
                initiative,
                recipients,
                people.find(change.person()).map(PersonView::displayName).orElse(""),
                "/initiatives/" + initiative + "/direction");
    }
}
