package org.hito.dashboard.search;

import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.item.ItemTitles;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.MyTasks;
import org.springframework.stereotype.Component;

/** Finds the current user's open tasks. Their names come from the process models, so they are compared here and not in SQL. */
@Component
class TaskSearch {

    static final String TYPE = "task";

    private final MyTasks tasks;
    private final ItemTitles titles;
    private final CommunityCalendar calendar;

    TaskSearch(MyTasks tasks, ItemTitles titles, CommunityCalendar calendar) {
        this.tasks = tasks;
        this.titles = titles;
        this.calendar = calendar;
    }

    /** One word must be in the task's name. The others may name its subject, project or initiative. */
    Stream<SearchHit> find(SearchTerms terms) {
        if (!terms.isSpecific()) {
            return Stream.empty();
        }
        return tasks.named(terms::overlaps).stream()
                .map(this::hit)
                .filter(it -> terms.matches(it.title() + " " + it.note()));
    }

    Stream<String> names() {
        return tasks.names().stream();
    }

    private SearchHit hit(MyTasks.TaskView task) {
        return SearchHit.named(
                TYPE,
                UUID.fromString(task.id()),
                task.name(),
                "/tasks/" + task.id(),
                task.initiative() == null ? null : task.initiative().id(),
                null,
                titles.say(task.about()),
                task.due() == null ? null : calendar.dayOf(task.due()),
                null);
    }
}
