package org.hito.workflow.task;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.hito.audit.record.LiveColumn.Lookup;
import org.hito.audit.record.LiveColumn.Type;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.SearchScope;
import org.hito.identity.People;
import org.jspecify.annotations.Nullable;

/**
 * Defines the table of tasks that Excel and Power BI read through the REST API. A team reads those of its initiative, and
 * every user reads their own task list.
 */
final class TaskLiveTable {

    private record Names(
            String task, @Nullable String subject, @Nullable String project) {}

    private TaskLiveTable() {}

    static LiveTable of(TaskQueries queries, TaskNames names, TaskCaptions captions, Audience audience, People people) {
        Lookup<Names> named = ids -> names(queries.withIds(ids), names, captions);
        // The page of a task opens only for those who may do it.
        return LiveTable.of("tasks", "inbox_task it", "/tasks/{it.id}")
                .keyedByText("it.id")
                // A cast ballot follows the read rule of its round.
                .where("it.state = 'OPEN' OR it.state = 'DONE' AND it.seat IS NULL")
                .visibleIf(scope -> scope.worksIn("it.initiative") + " OR "
                        + inTaskList(scope, audience.of(people.current().id())))
                .initiative("it.initiative")
                .computed("name", Type.TEXT, named, Names::task)
                .computed("subject", Type.TEXT, named, Names::subject)
                .text("project", "it.project")
                .computed("projectName", Type.TEXT, named, Names::project)
                .text("process", "it.process")
                .text("definition", "it.element", TaskRow::kebab)
                .code(
                        "status",
                        "CASE WHEN it.state = 'OPEN' AND it.held THEN 'ON_HOLD' ELSE it.state END",
                        "table.tasks.status")
                .person("assignee", "coalesce(it.done_by, it.assignee)")
                .time("createdAt", "it.created")
                .time("dueAt", "it.due")
                .time("completedAt", "it.done_at")
                .flag("late", "(it.state = 'OPEN' AND NOT it.held AND it.due AT TIME ZONE :zone < :today) IS TRUE");
    }

    private static String inTaskList(SearchScope scope, Audience.PersonKeys roles) {
        scope.bind(roles::bind);
        return """
                it.state = 'OPEN' AND NOT it.held AND (it.assignee IS NULL OR it.assignee = :person)
                  AND EXISTS (SELECT 1 FROM inbox_audience a WHERE a.task = it.id AND %s)
                """.formatted(roles.to("a.key"));
    }

    private static Map<String, Names> names(List<TaskRow> rows, TaskNames names, TaskCaptions captions) {
        Map<String, TaskCaptions.TaskCaption> about = captions.of(rows);
        return rows.stream().collect(Collectors.toMap(TaskRow::id, row -> {
            TaskCaptions.TaskCaption taskCaption = Objects.requireNonNull(about.get(row.id()));
            return new Names(
                    names.of(row),
                    taskCaption.subject(),
                    taskCaption.project() == null ? null : taskCaption.project().name());
        }));
    }
}
