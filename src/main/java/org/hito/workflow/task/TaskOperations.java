package org.hito.workflow.task;

import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.account.PeopleRegister;
import org.hito.platform.CurrentUser;
import org.hito.platform.RequestCache;
import org.hito.workflow.engine.Processes;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The operations on tasks that other modules' use cases call. They run in the caller's transaction. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class TaskOperations {

    private static final UUID NOBODY = new UUID(0, 0);
    private static final int MOST = 50;

    /** Roles that one person has at a time. */
    private static final Set<String> OF_ONE = Set.of(Audience.OWNER, Audience.PERSON, "director", "chair", "seat");

    private final TaskTable table;
    private final Audience audience;
    private final Processes processes;
    private final ApplicationEventPublisher events;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final TaskQueries queries;
    private final TaskHolders taskHolders;

    TaskOperations(
            TaskTable table,
            Audience audience,
            Processes processes,
            ApplicationEventPublisher events,
            CurrentUser currentUser,
            Clock clock,
            TaskQueries queries,
            TaskHolders taskHolders) {
        this.table = table;
        this.audience = audience;
        this.processes = processes;
        this.events = events;
        this.currentUser = currentUser;
        this.clock = clock;
        this.queries = queries;
        this.taskHolders = taskHolders;
    }

    /** Completes a seat's open task after its action was done elsewhere, such as a directly cast ballot or a recusal. */
    public void completeForSeat(String businessKey, UUID seat) {
        for (TaskRow row : queries.openOf(businessKey, seat)) {
            table.markDoneElsewhere(row.id(), currentUser.get().person(), clock.instant());
            processes.completeTask(row.id(), Map.of());
        }
    }

    /** Gives the open task of a seat to these people, or to nobody. Its draft is deleted. */
    public void reassignSeat(String businessKey, UUID seat, List<UUID> people) {
        List<String> keys =
                people.stream().map(it -> Audience.key(Audience.OWNER, it)).toList();
        queries.openOf(businessKey, seat).forEach(row -> taskHolders.changeAudience(row.id(), keys));
    }

    /** Completes an element's open task after its action was done on another page. Returns false if none is open. */
    public boolean completeElsewhere(String businessKey, String element, Map<String, Object> facts) {
        List<TaskRow> open = queries.openOf(businessKey, null).stream()
                .filter(row -> row.element().equals(element))
                .toList();
        for (TaskRow row : open) {
            table.markDoneElsewhere(row.id(), currentUser.get().person(), clock.instant());
            processes.completeTask(row.id(), facts);
        }
        return !open.isEmpty();
    }

    /** Puts an initiative's tasks on hold, or resumes them. */
    public void hold(UUID initiative, boolean held) {
        table.setHeld(initiative, held);
    }

    /** Releases the tasks that these people claimed in a role that they no longer have. */
    public void releaseClaims(Collection<UUID> people, String role, UUID holder) {
        taskHolders.release(people, role + "@" + holder);
    }

    /** Releases every task that a person who left the team had claimed in its initiative. */
    public void releaseAllClaims(UUID person, UUID initiative) {
        taskHolders.release(person, initiative);
    }

    /** Releases the tasks of a disabled account, so that others can do them. */
    @EventListener
    public void accessClosed(PeopleRegister.AccessClosed closed) {
        taskHolders.release(closed.person());
    }

    /** Returns the tasks that only this person can do, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> onlyFor(UUID person, int limit) {
        Audience.PersonKeys all = audience.of(person);
        Audience.PersonKeys alone = new Audience.PersonKeys(
                person,
                Arrays.stream(all.keys())
                        .filter(it -> OF_ONE.contains(it.substring(0, it.indexOf('@'))))
                        .toArray(String[]::new),
                Arrays.stream(all.roles()).filter(OF_ONE::contains).toArray(String[]::new),
                new UUID[0]);
        return queries.page(alone, MyTasks.Scope.BOTH, null, null, null, limit);
    }

    @Transactional(propagation = Propagation.SUPPORTS)
    public boolean hasAudience(TaskRow task, Collection<String> keys) {
        return Set.copyOf(taskHolders.audiences(List.of(task.id())).getOrDefault(task.id(), List.of()))
                .equals(Set.copyOf(keys));
    }

    /** Gives an open task to another audience, dropping its claim and its draft. Returns false if the audience is unchanged. */
    public boolean changeAudience(TaskRow task, Collection<String> keys) {
        if (hasAudience(task, keys)) {
            return false;
        }
        taskHolders.changeAudience(task.id(), keys);
        events.publishEvent(new TaskOpened(
                task.id(),
                task.process(),
                task.processInstance(),
                task.element(),
                task.initiative(),
                task.seat(),
                List.copyOf(keys)));
        return true;
    }

    /** Transfers the tasks under a business key that are addressed to one person by name to another person, with their drafts. */
    public void transfer(String businessKey, UUID from, UUID to) {
        taskHolders.changeOwner(businessKey, from, to);
    }

    /** Whether a task is open at one of these elements. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public boolean isOpen(String businessKey, Collection<String> elements) {
        return queries.openOf(businessKey, null).stream().anyMatch(row -> elements.contains(row.element()));
    }

    public List<TaskRow> open(String businessKey) {
        return queries.openOf(businessKey, null);
    }

    /** Open tasks of a process at these elements, whatever initiative they belong to. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openAt(String process, Collection<String> elements) {
        return queries.openAt(process, elements);
    }

    public void due(String process, String businessKey, Instant due) {
        table.setDue(process, businessKey, due);
    }

    /** Returns an initiative's open tasks. The caller checks that the user may see its work. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openIn(UUID initiative) {
        return openIn(List.of(initiative));
    }

    /** Returns the open tasks of several initiatives, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openIn(Collection<UUID> initiatives) {
        return RequestCache.read(new OpenIn(Set.copyOf(initiatives)), () -> queries.openIn(initiatives));
    }

    private record OpenIn(Set<UUID> initiatives) {}

    /** The open and completed tasks under these business keys, oldest first. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> ofRecords(Collection<String> businessKeys) {
        return queries.ofRecords(businessKeys);
    }

    /** The open tasks of these projects, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openInProjects(Collection<UUID> projects) {
        return queries.openInProjects(projects);
    }

    /** Returns the audience keys by task id, such as {@code director@<initiative>} or {@code chair@<body>}. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public Map<String, List<String>> audiences(Collection<String> tasks) {
        return taskHolders.audiences(tasks);
    }

    /** Returns an initiative's open tasks that a person with this role may claim now, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openTo(String role, UUID initiative) {
        Audience.PersonKeys whoever = Audience.PersonKeys.toOne(NOBODY, Audience.key(role, initiative));
        return queries.page(whoever, MyTasks.Scope.AVAILABLE, initiative, null, null, MOST);
    }

    /** By task: its assignee, or else the people whom its audience names one by one, as in a request. Roles are not resolved. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public Map<String, Set<UUID>> namedHolders(List<TaskRow> tasks) {
        Map<String, List<String>> audiences =
                taskHolders.audiences(tasks.stream().map(TaskRow::id).toList());
        return tasks.stream()
                .collect(Collectors.toMap(
                        TaskRow::id,
                        it -> it.assignee() == null
                                ? Audience.named(audiences.getOrDefault(it.id(), List.of()))
                                : Set.of(it.assignee())));
    }

    /** The open and completed tasks of a process that went to the director because they had no other holder. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> passedToDirector(String processInstance) {
        return queries.passedToDirector(processInstance);
    }
}
