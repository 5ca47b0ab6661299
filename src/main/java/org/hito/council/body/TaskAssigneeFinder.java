package org.hito.council.body;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.page.NextStepFinder;
import org.springframework.stereotype.Component;

/** Finds the people responsible for open tasks: the assignee, or all candidates if a task is unclaimed. */
@Component
public class TaskAssigneeFinder implements NextStepFinder.AssigneeNames {

    private final TaskOperations tasks;
    private final HoldersOfRoles holders;
    private final People people;

    TaskAssigneeFinder(TaskOperations tasks, HoldersOfRoles holders, People people) {
        this.tasks = tasks;
        this.holders = holders;
        this.people = people;
    }

    @Override
    public List<String> names(TaskRow open) {
        return people.all(of(List.of(open)).getOrDefault(open.id(), Set.of())).values().stream()
                .map(PersonView::displayName)
                .sorted()
                .toList();
    }

    /** The names of those in charge of some open tasks of an initiative, by task. Unclaimed ballots are left out. */
    public Map<String, String> namesIn(UUID initiative, Collection<String> taskIds) {
        if (taskIds.isEmpty()) {
            return Map.of();
        }
        Map<String, Set<UUID>> who = of(tasks.openIn(initiative).stream()
                .filter(it -> taskIds.contains(it.id()) && (it.seat() == null || it.assignee() != null))
                .toList());
        Map<UUID, PersonView> known =
                people.all(who.values().stream().flatMap(Set::stream).collect(toSet()));
        return who.entrySet().stream()
                .filter(it -> !it.getValue().isEmpty())
                .collect(toMap(
                        Map.Entry::getKey,
                        it -> it.getValue().stream()
                                .flatMap(id -> Stream.ofNullable(known.get(id)))
                                .map(PersonView::displayName)
                                .sorted()
                                .collect(joining(", "))));
    }

    /** Returns the ids of the people responsible, by task id. */
    public Map<String, Set<UUID>> of(Collection<TaskRow> open) {
        Map<String, List<String>> audiences = tasks.audiences(open.stream()
                .filter(it -> it.assignee() == null)
                .map(TaskRow::id)
                .toList());
        Map<String, Set<UUID>> byKey =
                holders.byKey(audiences.values().stream().flatMap(List::stream).toList());
        return open.stream()
                .collect(toMap(
                        TaskRow::id,
                        it -> it.assignee() != null
                                ? Set.of(it.assignee())
                                : audiences.getOrDefault(it.id(), List.of()).stream()
                                        .flatMap(key -> byKey.getOrDefault(key, Set.of()).stream())
                                        .collect(toSet())));
    }
}
