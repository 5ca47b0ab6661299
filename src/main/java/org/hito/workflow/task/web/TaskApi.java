package org.hito.workflow.task.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.ETagSource;
import org.hito.command.FormDataRequest;
import org.hito.command.NotACommand;
import org.hito.form.FormDefinition;
import org.hito.form.ListIds;
import org.hito.platform.Ids;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.past.Timeless;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.HandleTask;
import org.hito.workflow.task.form.TaggedTaskForms;
import org.hito.workflow.task.form.TaskDrafts;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.page.OutdatedTasks;
import org.hito.workflow.task.page.TaskContext;
import org.hito.workflow.task.routing.HandOverTask;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

@RestController
@NotACommand(NotACommand.Reason.TASK)
class TaskApi {

    /** A form's schema and initial data. */
    record FormView(
            @Schema(implementation = FormDefinition.class) ObjectNode schema,
            ObjectNode data,
            @Schema(description = ListIds.DESCRIPTION) Map<String, List<String>> rowIds) {
        static FormView of(TaskForms.PreparedForm preparedForm, ListIds rowIds) {
            return new FormView(preparedForm.schema().json(), preparedForm.readable(), rowIds.byPath());
        }
    }

    record TaskCompletion(boolean completed) {}

    /** @param person the username of one of the task's colleagues */
    @Schema(name = "TaskHandOver")
    record HandOver(@Nullable String person) {}

    private final MyTasks tasks;
    private final HandleTask handle;
    private final TaggedTaskForms forms;
    private final FormCommands commands;
    private final FormSubmission submission;
    private final TaskContext context;
    private final HandOverTask handOver;
    private final OutdatedTasks outdated;

    TaskApi(
            MyTasks tasks,
            HandleTask handle,
            TaggedTaskForms forms,
            FormCommands commands,
            FormSubmission submission,
            TaskContext context,
            HandOverTask handOver,
            OutdatedTasks outdated) {
        this.tasks = tasks;
        this.handle = handle;
        this.forms = forms;
        this.commands = commands;
        this.submission = submission;
        this.context = context;
        this.handOver = handOver;
        this.outdated = outdated;
    }

    @GetMapping("/api/tasks")
    @Operation(summary = "List your tasks")
    PageOf<TaskView> list(
            @RequestParam(required = false) @Nullable String initiative,
            @RequestParam(required = false) @Nullable String scope,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        MyTasks.Scope wanted = MyTasks.Scope.of(scope);
        int rows = PageLimit.of(limit);
        return Ids.filter(initiative)
                .map(it -> tasks.page(it.id(), wanted, after, rows))
                .orElse(PageOf.empty());
    }

    @GetMapping("/api/tasks/{id}")
    @Operation(summary = "Read a task")
    TaskView task(@PathVariable String id) {
        return tasks.view(id);
    }

    @GetMapping("/api/tasks/{id}/form")
    @Operation(summary = "Get the schema and initial values of a task's form")
    FormView form(@PathVariable String id) {
        TaskDrafts.Opened opened = forms.read(id);
        return FormView.of(opened.form(), ListIds.of(opened.draft().answers()));
    }

    @GetMapping("/api/tasks/{id}/context")
    @Operation(summary = "List the earlier answers that the holder of a step assigned by the chamber may read")
    PageOf<TaskContext.EarlierStep> context(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(context.of(id), after, PageLimit.of(limit), TaskContext.EarlierStep::cursor);
    }

    @PostMapping("/api/tasks/{id}/claim")
    @Operation(summary = "Claim a task")
    TaskView claim(@PathVariable String id) {
        handle.claim(id);
        return tasks.view(id);
    }

    @PostMapping("/api/tasks/{id}/unclaim")
    @Operation(summary = "Release a claimed task")
    TaskView giveBack(@PathVariable String id) {
        handle.release(id);
        return tasks.view(id);
    }

    @GetMapping("/api/tasks/{id}/colleagues")
    @Operation(summary = "List the colleagues to whom you can hand a task over")
    PageOf<HandOverTask.Colleague> colleagues(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(handOver.colleagues(id), after, PageLimit.of(limit), HandOverTask.Colleague::username);
    }

    @PostMapping("/api/tasks/{id}/hand-over")
    @Operation(summary = "Hand a task over to a colleague who may do it")
    TaskView handOver(@PathVariable String id, @RequestBody HandOver sent) {
        handOver.execute(id, sent.person());
        return tasks.view(id);
    }

    @PutMapping("/api/tasks/{id}/draft")
    @ETagSource("/api/tasks/{id}/form")
    @NotACommand(NotACommand.Reason.FORM_SUPPORT)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    @Operation(summary = "Save a draft of a task's form")
    void draft(@PathVariable String id, @RequestBody FormDataRequest sent) {
        forms.replaceDraft(id, data(id, sent));
    }

    @PostMapping("/api/tasks/{id}/complete")
    @ETagSource("/api/tasks/{id}/form")
    @Operation(summary = "Complete a task with the data of its form")
    TaskCompletion complete(@PathVariable String id, @RequestBody FormDataRequest sent) {
        Idempotency.prepare(() -> outdated.requireCurrent(id));
        TaskCompletion response = new TaskCompletion(true);
        Idempotency.willRespond(response);
        forms.complete(id, data(id, sent));
        return response;
    }

    /** Returns the data, or null. Access to the task is checked first, so that a user without it learns of no other error. */
    private @Nullable ObjectNode data(String id, FormDataRequest sent) {
        if (!sent.unknown().isEmpty()) {
            submission.rejectUnknownProperties(sent, tasks.view(id).form());
        }
        return sent.data();
    }

    @Timeless
    @GetMapping("/api/forms/{formId}")
    @Operation(summary = "Get the schema and initial values of a form that has no task")
    FormView startForm(
            @PathVariable String formId,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable UUID body,
            @RequestParam(required = false) @Nullable UUID about) {
        return FormView.of(
                commands.form(formId, initiative != null ? initiative : body != null ? body : about, true),
                ListIds.NONE);
    }
}
