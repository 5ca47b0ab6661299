package org.hito.request;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.routing.AudienceMembers;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Finds the current position of a request (a run of a chamber-defined process) in its BPMN diagram, and the people whom
 * it waits for.
 */
@Component
public class RequestProgress {

    /**
     * An open task.
     *
     * @param holders the names of those who may do it; empty if nobody may
     * @param mine whether the current user may do it
     */
    public record Waiting(
            TaskRow task,
            String name,
            List<String> holders,
            @Nullable Instant due,
            boolean overdue,
            boolean mine) {}

    /**
     * What a request waits for.
     *
     * @param automatic the names of the external tasks and timers that it waits for
     * @param passedToDirector the names of the steps that went to the director because they had no other holder
     */
    public record Progress(List<Waiting> waiting, List<String> automatic, List<String> passedToDirector) {}

    private final Processes processes;
    private final Models models;
    private final TaskOperations taskList;
    private final MyTasks myTasks;
    private final TaskNames names;
    private final AudienceMembers members;
    private final People people;
    private final RequestHolders requestHolders;

    RequestProgress(
            Processes processes,
            Models models,
            TaskOperations taskList,
            MyTasks myTasks,
            TaskNames names,
            AudienceMembers members,
            People people,
            RequestHolders requestHolders) {
        this.processes = processes;
        this.models = models;
        this.taskList = taskList;
        this.myTasks = myTasks;
        this.names = names;
        this.members = members;
        this.people = people;
        this.requestHolders = requestHolders;
    }

    /** For those who {@linkplain Requests#follows follow} the request. */
    public Progress of(Request request) {
        String key = request.id().toString();
        Processes.ProcessNode node = processes.node(request.type(), key).orElseThrow();
        List<TaskRow> open = taskList.openIn(request.initiative()).stream()
                .filter(it -> it.businessKey().equals(key))
                .toList();
        List<String> ids = open.stream().map(TaskRow::id).toList();
        Map<String, List<String>> audiences = taskList.audiences(ids);
        Set<String> mine = myTasks.doable(ids);
        return new Progress(
                open.stream()
                        .map(it -> new Waiting(
                                it,
                                names.of(it),
                                holders(it, audiences.getOrDefault(it.id(), List.of())),
                                it.due(),
                                requestHolders.isOverdue(it),
                                mine.contains(it.id())))
                        .toList(),
                models.stepsOf(node.definitionId(), LocaleContextHolder.getLocale()).stream()
                        .filter(it ->
                                !it.kind().human() && node.activeElements().contains(it.id()))
                        .map(Models.Step::name)
                        .toList(),
                taskList.passedToDirector(node.id()).stream()
                        .map(names::of)
                        .distinct()
                        .toList());
    }

    private List<String> holders(TaskRow task, List<String> audience) {
        return people.all(task.assignee() == null ? members.of(audience) : Set.of(task.assignee())).values().stream()
                .map(PersonView::displayName)
                .sorted()
                .toList();
    }
}
