package org.hito.workflow.task;

import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.PeopleRegister;
import org.hito.platform.CurrentActor;
import org.hito.platform.ReadOnce;
import org.hito.workflow.engine.Processes;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** What use cases of other modules do to tasks; always inside their transaction. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class InboxTasks {

    private static final UUID NOBODY = new UUID(0, 0);
    private static final int MOST = 50;

    /** Roles that one person has at a time. */
    private static final Set<String> OF_ONE = Set.of(Audience.OWNER, Audience.PERSON, "director", "chair", "seat");

    private final TaskTable table;
    private final Audience audience;
    private final Processes processes;
    private final ApplicationEventPublisher events;
    private final CurrentActor currentActor;
    private final Clock clock;

    InboxTasks(
            TaskTable table,
            Audience audience,
            Processes processes,
            ApplicationEventPublisher events,
            CurrentActor currentActor,
            Clock clock) {
        this.table = table;
        this.audience = audience;
        this.processes = processes;
        this.events = events;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    /** Completes the open task of a seat whose act was done elsewhere: a ballot cast directly, a recusal. */
    public void completeForSeat(String businessKey, UUID seat) {
        for (TaskRow row : table.openOf(businessKey, seat)) {
            table.doneElsewhere(row.id(), currentActor.get().person(), clock.instant());
            processes.completeTask(row.id(), Map.of());
        }
    }

    /** Gives the open task of a seat to these people, or to nobody. Its draft is deleted. */
    public void reassignSeat(String businessKey, UUID seat, List<UUID> people) {
        List<String> keys =
                people.stream().map(it -> Audience.key(Audience.OWNER, it)).toList();
        table.openOf(businessKey, seat).forEach(row -> table.address(row.id(), keys));
    }

    /** Completes the open task of an element whose act was done on its own page; false where none is open. */
    public boolean completeElsewhere(String businessKey, String element, Map<String, Object> facts) {
        List<TaskRow> open = table.openOf(businessKey, null).stream()
                .filter(row -> row.element().equals(element))
                .toList();
        for (TaskRow row : open) {
            table.doneElsewhere(row.id(), currentActor.get().person(), clock.instant());
            processes.completeTask(row.id(), facts);
        }
        return !open.isEmpty();
    }

    /** Tasks of an initiative wait, or go on. */
    public void hold(UUID initiative, boolean held) {
        table.hold(initiative, held);
    }

    /** People who no longer have a role give back the tasks that they had taken in it. */
    public void giveBack(Collection<UUID> people, String role, UUID holder) {
        table.release(people, role + "@" + holder);
    }

    /** Somebody who has left a team gives back every task that they had claimed in its initiative. */
    public void giveBackAll(UUID person, UUID initiative) {
        table.release(person, initiative);
    }

    /** Whoever can sign in no more holds back nothing that others may do. */
    @EventListener
    public void accessClosed(PeopleRegister.AccessClosed closed) {
        table.release(closed.person());
    }

    /** What waits for the person and for nobody else, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> onlyFor(UUID person, int limit) {
        Audience.Answers all = audience.of(person);
        Audience.Answers alone = new Audience.Answers(
                person,
                Arrays.stream(all.keys())
                        .filter(it -> OF_ONE.contains(it.substring(0, it.indexOf('@'))))
                        .toArray(String[]::new),
                Arrays.stream(all.roles()).filter(OF_ONE::contains).toArray(String[]::new),
                new UUID[0]);
        return table.page(alone, MyTasks.Scope.BOTH, null, null, null, limit);
    }

    /**
     * Gives an open task to others than it was for: whoever had taken it has it no more, and what was typed goes with them.
     * False where it is for them already.
     */
    public boolean address(TaskRow task, Collection<String> keys) {
        List<String> before = table.audiences(List.of(task.id())).getOrDefault(task.id(), List.of());
        if (Set.copyOf(before).equals(Set.copyOf(keys))) {
            return false;
        }
        table.address(task.id(), keys);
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

    /** What one person had to do by name about something is another's from now on, with what was typed. */
    public void handOn(String businessKey, UUID from, UUID to) {
        table.handOn(businessKey, from, to);
    }

    /** Whether a task at one of these elements waits for somebody. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public boolean isOpen(String businessKey, Collection<String> elements) {
        return table.openOf(businessKey, null).stream().anyMatch(row -> elements.contains(row.element()));
    }

    /** Open tasks of a process at these elements, whatever initiative they belong to. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openAt(String process, Collection<String> elements) {
        return table.openAt(process, elements);
    }

    public void due(String process, String businessKey, Instant due) {
        table.due(process, businessKey, due);
    }

    /** Open tasks of an initiative, for whoever sees its running work. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openIn(UUID initiative) {
        return openIn(List.of(initiative));
    }

    /** The same of several initiatives, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openIn(Collection<UUID> initiatives) {
        return ReadOnce.read(new OpenIn(Set.copyOf(initiatives)), () -> table.openIn(initiatives));
    }

    private record OpenIn(Set<UUID> initiatives) {}

    /** The open tasks of these projects, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openInProjects(Collection<UUID> projects) {
        return table.openInProjects(projects);
    }

    /** Whom tasks are for, by their ids, as models name them: {@code director@<initiative>}, {@code chair@<body>}. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public Map<String, List<String>> audiences(Collection<String> tasks) {
        return table.audiences(tasks);
    }

    /** Open tasks of an initiative that whoever has this role in it may take now, by due date. */
    @Transactional(propagation = Propagation.SUPPORTS)
    public List<TaskRow> openTo(String role, UUID initiative) {
        Audience.Answers whoever = Audience.Answers.toOne(NOBODY, Audience.key(role, initiative));
        return table.page(whoever, MyTasks.Scope.AVAILABLE, initiative, null, null, MOST);
    }
}
