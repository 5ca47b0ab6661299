package org.hito.workflow.migration;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.form.FormDataValidator;
import org.hito.form.FormSchema;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.migration.MigrationChange.Kind;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.TaskNames;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.page.NextStepFinder;
import org.hito.workflow.task.routing.TaskProjection;
import org.hito.workflow.task.step.PlannedTask;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates an initiative's open tasks and their form drafts after a migration to new process models, and reports what
 * has changed about them.
 */
@Component
class TaskChanges {

    /** @param form empty if the task's release does not have it */
    record OpenTask(TaskRow row, String name, List<String> holders, Optional<FormSchema> form, Optional<Draft> draft) {}

    record Draft(
            ObjectNode data,
            UUID savedBy,
            Timestamp savedAt,
            @Nullable String mergeState) {}

    private final TaskOperations tasks;
    private final TaskProjection projection;
    private final CatchUpTasks catchUp;
    private final TaskNames names;
    private final NextStepFinder.AssigneeNames assigneeNames;
    private final DeployedForms forms;
    private final DateFormatter dateFormatter;
    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final RunningInstances instances;
    private final StepDraftTable stepDrafts;

    TaskChanges(
            TaskOperations tasks,
            TaskProjection projection,
            CatchUpTasks catchUp,
            TaskNames names,
            NextStepFinder.AssigneeNames assigneeNames,
            DeployedForms forms,
            DateFormatter dateFormatter,
            JdbcClient jdbc,
            JsonMapper json,
            RunningInstances instances,
            StepDraftTable stepDrafts) {
        this.tasks = tasks;
        this.projection = projection;
        this.catchUp = catchUp;
        this.names = names;
        this.assigneeNames = assigneeNames;
        this.forms = forms;
        this.dateFormatter = dateFormatter;
        this.jdbc = jdbc;
        this.json = json;
        this.instances = instances;
        this.stepDrafts = stepDrafts;
    }

    /** The open tasks by id. */
    Map<String, OpenTask> snapshot(UUID initiative) {
        Set<String> migratable = instances.ids(initiative);
        return tasks.openIn(initiative).stream()
                .filter(it -> migratable.contains(it.processInstance()))
                .collect(Collectors.toMap(
                        TaskRow::id,
                        it -> new OpenTask(
                                it,
                                names.of(it),
                                assigneeNames.names(it),
                                forms.find(it.processDefinition(), it.form()).map(DeployedForms.DeployedForm::schema),
                                draft(it))));
    }

    private Optional<Draft> draft(TaskRow task) {
        return jdbc.sql("SELECT data, saved_by, saved_at, merge_state FROM inbox_draft WHERE task = ?")
                .param(task.id())
                .query((row, n) -> new Draft(
                        (ObjectNode) json.readTree(row.getString(1)),
                        row.getObject(2, UUID.class),
                        row.getTimestamp(3),
                        row.getString(4)))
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
    void compare(Map<String, OpenTask> before, Map<String, OpenTask> after, MigrationChangeList changes) {
        Map<String, OpenTask> added = new HashMap<>(after);
        added.keySet().removeAll(before.keySet());
        before.forEach((id, old) -> {
            OpenTask now = after.containsKey(id) ? after.get(id) : takeSuccessor(old, added);
            if (now != null) {
                compare(old, now, changes);
            } else {
                changes.add(Kind.TASK_REMOVED, old.row.element(), "removed", old.name);
                old.draft.ifPresent(
                        it -> changes.add(Kind.DRAFT_CHANGED, old.row.element(), withoutTask(old), old.name));
            }
        });
        added.forEach((id, task) -> {
            if (catchUp.inTreeOf(task.row.processInstance()).stream()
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

    /** A step whose id has changed gets a new task, which takes over the draft. */
    private @Nullable OpenTask takeSuccessor(OpenTask old, Map<String, OpenTask> added) {
        OpenTask next = added.values().stream()
                .filter(it -> it.row.processInstance().equals(old.row.processInstance())
                        && it.row.form().equals(old.row.form()))
                .findFirst()
                .orElse(null);
        if (next == null) {
            return null;
        }
        added.remove(next.row.id());
        old.draft.ifPresent(it -> jdbc.sql(
                        "INSERT INTO inbox_draft (task, data, saved_by, saved_at, merge_state) VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING")
                .params(next.row.id(), it.data.toString(), it.savedBy, it.savedAt)
                .param(it.mergeState)
                .update());
        return new OpenTask(next.row, next.name, next.holders, next.form, old.draft);
    }

    private void compare(OpenTask old, OpenTask now, MigrationChangeList changes) {
        String element = now.row.element();
        if (old.form.isPresent() && now.form.isEmpty()) {
            throw new MigrationBlocked("cannot-leave", element, old.name);
        }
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
        boolean formChanged = !old.form.map(FormSchema::json).equals(now.form.map(FormSchema::json));
        if (formChanged) {
            changes.add(Kind.FORM_CHANGED, element, "form", now.name);
        }
        if (old.draft.isPresent()) {
            Optional<ObjectNode> draft = now.draft.map(it -> formChanged ? carryOver(it.data, now) : it.data);
            if (draft.equals(old.draft.map(Draft::data))) {
                changes.add(Kind.DRAFT_KEPT, element, "draft-kept", now.name);
            } else {
                changes.add(
                        Kind.DRAFT_CHANGED, element, draft.isPresent() ? "draft-trimmed" : withoutTask(old), now.name);
            }
        }
    }

    /** The message about a draft that its task no longer holds. */
    private String withoutTask(OpenTask old) {
        return stepDrafts.has(PlannedTask.of(old.row)) ? "draft-with-team" : "draft-lost";
    }

    private ObjectNode carryOver(ObjectNode draft, OpenTask task) {
        ObjectNode carried = FormDataValidator.carriedOver(task.form.orElseThrow(), draft);
        jdbc.sql("UPDATE inbox_draft SET data = ? WHERE task = ?")
                .params(carried.toString(), task.row.id())
                .update();
        return carried;
    }

    private static String holders(OpenTask task, MigrationChangeList changes) {
        return task.holders.isEmpty() ? changes.text("nobody") : String.join(", ", task.holders);
    }

    private String due(OpenTask task, MigrationChangeList changes) {
        Instant due = task.row.due();
        return due == null ? changes.text("no-date") : dateFormatter.day(due);
    }
}
