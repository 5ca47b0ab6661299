package org.hito.workflow.migration;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormData;
import org.hito.form.FormSchema;
import org.hito.platform.web.Moments;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.migration.MigrationChange.Kind;
import org.hito.workflow.task.InboxTasks;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskProjection;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.WhatFollows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Brings open tasks and their drafts up to date after a migration, and says how they differ. */
@Component
class TaskChanges {

    record OpenTask(TaskRow row, String name, List<String> holders, FormSchema form, Optional<ObjectNode> draft) {}

    private final InboxTasks tasks;
    private final TaskProjection projection;
    private final CatchUpTasks catchUp;
    private final TaskNames names;
    private final WhatFollows.Doers holders;
    private final DeployedForms forms;
    private final Moments moments;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    TaskChanges(
            InboxTasks tasks,
            TaskProjection projection,
            CatchUpTasks catchUp,
            TaskNames names,
            WhatFollows.Doers holders,
            DeployedForms forms,
            Moments moments,
            JdbcClient jdbc,
            JsonMapper json) {
        this.tasks = tasks;
        this.projection = projection;
        this.catchUp = catchUp;
        this.names = names;
        this.holders = holders;
        this.forms = forms;
        this.moments = moments;
        this.jdbc = jdbc;
        this.json = json;
    }

    /** The open tasks by id. */
    Map<String, OpenTask> snapshot(UUID initiative) {
        return tasks.openIn(initiative).stream()
                .filter(it -> !RunningInstance.VOTES.contains(it.process()))
                .collect(Collectors.toMap(
                        TaskRow::id,
                        it -> new OpenTask(
                                it,
                                names.of(it),
                                holders.named(it),
                                forms.of(it.processDefinition(), it.form()).schema(),
                                draft(it))));
    }

    private Optional<ObjectNode> draft(TaskRow task) {
        return jdbc.sql("SELECT data FROM inbox_draft WHERE task = ?")
                .param(task.id())
                .query((row, n) -> (ObjectNode) json.readTree(row.getString(1)))
                .optional();
    }

    /** The engine calls no task listener during a migration. */
    void update(RunningInstance instance) {
        tasks.openIn(instance.initiative()).stream()
                .filter(it -> it.processInstance().equals(instance.id())
                        && it.processDefinition().equals(instance.definition()))
                .forEach(it -> projection.refresh(it.id()));
    }

    /** New catch-up tasks are left out, because they are listed as skipped steps. */
    void compare(Map<String, OpenTask> before, Map<String, OpenTask> after, ChangeList changes) {
        before.forEach((id, old) -> {
            OpenTask now = after.get(id);
            if (now != null) {
                compare(old, now, changes);
            } else {
                changes.add(Kind.TASK_REMOVED, old.row.element(), "removed", old.name);
                old.draft.ifPresent(it -> changes.add(Kind.DRAFT_CHANGED, old.row.element(), "draft-lost", old.name));
            }
        });
        after.forEach((id, task) -> {
            if (!before.containsKey(id)
                    && catchUp.inTreeOf(task.row.processInstance()).stream()
                            .noneMatch(it -> it.id().equals(id))) {
                changes.add(
                        Kind.TASK_ADDED,
                        task.row.element(),
                        "added",
                        task.name,
                        holders(task, changes),
                        due(task, changes));
            }
        });
    }

    private void compare(OpenTask old, OpenTask now, ChangeList changes) {
        String element = now.row.element();
        if (!old.name.equals(now.name)) {
            changes.add(Kind.TASK_RENAMED, element, "renamed", old.name, now.name);
        }
        if (!old.holders.equals(now.holders)) {
            changes.add(
                    Kind.HOLDERS_CHANGED, element, "holders", now.name, holders(old, changes), holders(now, changes));
        }
        if (!due(old, changes).equals(due(now, changes))) {
            changes.add(Kind.DUE_DATE_CHANGED, element, "due", now.name, due(old, changes), due(now, changes));
        }
        boolean formChanged = !old.form.json().equals(now.form.json());
        if (formChanged) {
            changes.add(Kind.FORM_CHANGED, element, "form", now.name);
        }
        if (old.draft.isPresent()) {
            Optional<ObjectNode> draft = formChanged ? now.draft.map(it -> carryOver(it, now)) : now.draft;
            if (draft.equals(old.draft)) {
                changes.add(Kind.DRAFT_KEPT, element, "draft-kept", now.name);
            } else {
                changes.add(Kind.DRAFT_CHANGED, element, draft.isPresent() ? "draft-trimmed" : "draft-lost", now.name);
            }
        }
    }

    private ObjectNode carryOver(ObjectNode draft, OpenTask task) {
        ObjectNode carried = FormData.carriedOver(task.form, draft);
        jdbc.sql("UPDATE inbox_draft SET data = ? WHERE task = ?")
                .params(carried.toString(), task.row.id())
                .update();
        return carried;
    }

    private static String holders(OpenTask task, ChangeList changes) {
        return task.holders.isEmpty() ? changes.text("nobody") : String.join(", ", task.holders);
    }

    private String due(OpenTask task, ChangeList changes) {
        Instant due = task.row.due();
        return due == null ? changes.text("no-date") : moments.day(due);
    }
}
