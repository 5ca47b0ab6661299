package org.hito.history;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.TaskAssigneeFinder;
import org.hito.form.FormValue;
import org.hito.history.diagram.Lifecycle;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.sql.PageLimit;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.step.TasksOfProcess;
import org.hito.workflow.task.step.TasksOfProcess.TaskTrace;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists the tasks of a step in a diagram, with their answers where the user may read them. */
@Component
public class StepTasks {
    /**
     * A completed or open task at a step.
     *
     * @param who who did it or has it now, or null
     * @param path of the task, if the user may do it
     * @param hidden whether it has answers that the user may not see yet
     */
    public record StepTask(
            TaskTrace task, @Nullable String who, @Nullable String path, List<FormValue> form, boolean hidden) {

        /** Null while it is open. */
        public @Nullable Duration took() {
            return task.doneAt() == null ? null : Duration.between(task.created(), task.doneAt());
        }
    }

    private final TasksOfProcess tasks;
    private final MyTasks myTasks;
    private final People people;
    private final AuditEntryFormatter entryFormatter;
    private final TaskAssigneeFinder taskAssigneeFinder;

    StepTasks(
            TasksOfProcess tasks,
            MyTasks myTasks,
            People people,
            AuditEntryFormatter entryFormatter,
            TaskAssigneeFinder taskAssigneeFinder) {
        this.tasks = tasks;
        this.myTasks = myTasks;
        this.people = people;
        this.entryFormatter = entryFormatter;
        this.taskAssigneeFinder = taskAssigneeFinder;
    }

    List<StepTask> at(Lifecycle lifecycle, String process, String element) {
        List<TaskTrace> traces = tasks.at(process, element);
        Map<UUID, PersonView> names = people.all(
                traces.stream().flatMap(it -> Stream.ofNullable(it.doneBy())).collect(Collectors.toSet()));
        Set<String> mine = traces.stream().anyMatch(TaskTrace::open)
                ? myTasks.page(lifecycle.initiative(), MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                        .map(MyTasks.TaskView::id)
                        .collect(Collectors.toSet())
                : Set.of();
        Map<String, String> inCharge = taskAssigneeFinder.namesIn(
                lifecycle.initiative(),
                traces.stream().filter(TaskTrace::open).map(TaskTrace::id).toList());
        return traces.stream()
                .map(it -> act(lifecycle, it, it.open() ? inCharge.get(it.id()) : doneBy(it, names), mine))
                .toList();
    }

    private static @Nullable String doneBy(TaskTrace trace, Map<UUID, PersonView> names) {
        PersonView person = trace.doneBy() == null ? null : names.get(trace.doneBy());
        return person == null ? null : person.displayName();
    }

    private StepTask act(Lifecycle lifecycle, TaskTrace trace, @Nullable String who, Set<String> mine) {
        boolean entered = trace.doneAt() != null && trace.seat() == null;
        boolean visible = entered && lifecycle.readable().test(Objects.requireNonNull(trace.doneAt()));
        return new StepTask(
                trace,
                who,
                trace.open() && mine.contains(trace.id()) ? "/tasks/" + trace.id() : null,
                visible ? entryFormatter.form(trace.id()) : List.of(),
                entered && !visible);
    }
}
