package org.hito.workflow.task.form;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.command.EntityTags;
import org.hito.command.Target;
import org.hito.form.ListIds;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftGuard;
import org.hito.workflow.draft.DraftLocks;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.answer.Reviews;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads, drafts and completes a task's form as a whole, as the REST API does. The form's ETag stands for its draft, for what it carries
 * and for the answers or facts that a review or a decision shows.
 */
@Component
public class TaggedTaskForms {

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final TaskDrafts drafts;
    private final CompleteTask complete;
    private final FormSubmission submission;
    private final Reviews reviews;
    private final DraftLocks locks;
    private final DraftGuard guard;
    private final EntityTags tags;
    private final CurrentUser currentUser;
    private final Clock clock;

    TaggedTaskForms(
            MyTasks myTasks,
            TaskTable table,
            TaskForms forms,
            TaskDrafts drafts,
            CompleteTask complete,
            FormSubmission submission,
            Reviews reviews,
            DraftLocks locks,
            DraftGuard guard,
            EntityTags tags,
            CurrentUser currentUser,
            Clock clock) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.drafts = drafts;
        this.complete = complete;
        this.submission = submission;
        this.reviews = reviews;
        this.locks = locks;
        this.guard = guard;
        this.tags = tags;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Also sends the ETag. */
    @Transactional(readOnly = true)
    public TaskDrafts.Opened read(String id) {
        LoadedTask task = myTasks.load(id);
        HandleTask.requireOpen(task.row());
        PreparedForm form = forms.prepare(task);
        tags.send(state(task, form, task.draft()));
        return new TaskDrafts.Opened(form, form.draft(task.draft()), forms.secret(task.row()));
    }

    /** Types are checked, completeness is not. */
    @Transactional
    public void replaceDraft(String id, @Nullable ObjectNode data) {
        locks.lockTask(id);
        LoadedTask task = myTasks.load(id);
        HandleTask.requireOpen(task.row());
        if (drafts.isTaken(task)) {
            throw new StateConflict("problem.task-taken");
        }
        if (forms.secret(task.row())) {
            throw new StateConflict("problem.secret-draft");
        }
        PreparedForm form = forms.prepare(task);
        tags.replace(Target.NONE.with("id", id), () -> state(task, form, task.draft()), () -> {
            ObjectNode accepted = submission.acceptDraft(form.schema(), FormSubmission.required(data), form.initial());
            requireSeen(task, form, accepted);
            UUID person = currentUser.person();
            ObjectNode identified = ListIds.of(FormSubmission.required(data)).applyTo(accepted);
            String mergeState = form.draft(task.draft()).mergeStateOf(identified, person);
            StoredDraft saved = new StoredDraft(accepted.toString(), mergeState, person, clock.instant(), false);
            table.saveDraft(id, person, saved.savedAt(), saved.data(), mergeState);
            return state(task, form, saved);
        });
    }

    @Transactional
    public void complete(String id, @Nullable ObjectNode data) {
        locks.lockTask(id);
        complete.execute(id, data, (task, form) -> {
            tags.requireMatchIfSent(() -> state(task, form, task.draft()));
            requireSeen(task, form, FormSubmission.required(data));
        });
    }

    private void requireSeen(LoadedTask task, PreparedForm form, ObjectNode replacement) {
        if (task.draft() != null) {
            guard.requireSeen(form.draft(task.draft()), Draft.of(form.schema(), form.initial(), replacement));
        }
    }

    private List<Object> state(LoadedTask task, PreparedForm form, @Nullable StoredDraft draft) {
        return List.of(
                task.row().id(),
                draft == null ? "" : draft.data(),
                form.sources().isEmpty() ? "" : form.draft(draft).data().toString(),
                forms.handler(task.row().form()).filter(FormHandler::decides).isPresent()
                        ? form.initial().toString()
                        : "",
                reviews.answersUnderReview(task.row()).toString());
    }
}
