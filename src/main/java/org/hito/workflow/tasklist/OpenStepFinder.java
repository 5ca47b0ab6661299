package org.hito.workflow.tasklist;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.CurrentUser;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.engine.Models;
import org.hito.workflow.step.DeployedSteps;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.teamwork.StepTodos;
import org.hito.workflow.teamwork.Todo;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds the steps of phases in the current user's pending work. A step that was given to somebody is due on its target date. */
@Component
class OpenStepFinder {

    /** More than one person has in a chamber of twenty initiatives. Any others are listed by their due date. */
    private static final int MOST_OPEN = 20;

    private static final int MOST_AHEAD = 5;

    private final MyTasks tasks;
    private final StepTodos stepTodos;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final DeployedSteps steps;
    private final Models models;

    OpenStepFinder(
            MyTasks tasks,
            StepTodos stepTodos,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            DeployedSteps steps,
            Models models) {
        this.tasks = tasks;
        this.stepTodos = stepTodos;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.steps = steps;
        this.models = models;
    }

    /** Late steps come first, then what the user can complete, what they should draft, and the open steps of colleagues. */
    OpenSteps find(Function<MyTasks.TaskView, PendingItem> asItem) {
        List<TaskRow> open = tasks.ofPhases(MOST_OPEN);
        Map<String, Todo> todos = stepTodos.openOf(open);
        List<PendingItem> own = new ArrayList<>();
        List<PendingItem> free = new ArrayList<>();
        List<PendingItem> ofColleagues = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (MyTasks.TaskView task : tasks.views(open)) {
            PendingItem item = asItem.apply(task);
            Todo todo = todos.get(task.id());
            if (todo == null) {
                (item.claimed() ? own : free).add(item);
            } else {
                boolean isOwn = item.claimed() || todo.assignee().equals(currentUser.person());
                (isOwn ? own : ofColleagues).add(withTarget(item, isOwn ? "" : " · " + todo.assigneeName(), todo));
                ids.add(todo.id().toString());
            }
        }
        List<PendingItem> ahead = stepTodos.openOfCurrentUser(ids.size() + MOST_AHEAD).stream()
                .filter(it -> !ids.contains(it.id().toString()))
                .limit(MOST_AHEAD)
                .map(this::ahead)
                .toList();
        List<PendingItem> items = Stream.of(own, free, ahead, ofColleagues)
                .flatMap(it -> it.stream().sorted(PendingWork.BY_DUE_DATE))
                .toList();
        items.forEach(it -> ids.add(it.id()));
        List<PendingItem> overdue = items.stream()
                .filter(it -> it.overdue() && !ofColleagues.contains(it))
                .sorted(PendingWork.BY_DUE_DATE)
                .toList();
        List<PendingItem> current = items.stream()
                .filter(it -> !overdue.contains(it))
                .sorted(Comparator.comparing(it -> !it.overdue()))
                .toList();
        return new OpenSteps(overdue, current, ids);
    }

    private PendingItem withTarget(PendingItem task, String owner, Todo todo) {
        return new PendingItem(
                task.type(),
                task.id(),
                task.title(),
                task.about() + owner,
                todo.due(),
                calendar.past(todo.due()),
                task.claimed(),
                task.url());
    }

    private PendingItem ahead(Todo todo) {
        return new PendingItem(
                "TODO",
                todo.id().toString(),
                title(todo),
                todo.initiativeName(),
                todo.due(),
                calendar.past(todo.due()),
                false,
                "/initiatives/" + todo.initiative() + "/steps/" + todo.step());
    }

    /** The to-do has the step's name in the language of whoever assigned it. */
    private String title(Todo todo) {
        return models.processes().stream()
                .filter(it -> it.startsWith("phase-"))
                .flatMap(it -> models.latestId(it).stream())
                .flatMap(it -> steps.of(it).stream())
                .filter(it -> it.form().equals(todo.step()))
                .findFirst()
                .map(it -> models.labelIn(it.definition(), it.element(), LocaleContextHolder.getLocale()))
                .orElse(todo.title());
    }
}
