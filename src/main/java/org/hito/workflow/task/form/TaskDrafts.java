package org.hito.workflow.task.form;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.DraftLocks;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Reads and saves the draft of a task, which everybody who may do the task shares. */
@Component
public class TaskDrafts {

    /**
     * A task's form.
     *
     * @param draft the stored draft, or else the initial data
     * @param secret whether its answers must not be kept in any way
     */
    public record Opened(PreparedForm form, Draft draft, boolean secret) {}

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final DraftLocks locks;
    private final People people;
    private final CurrentUser currentUser;
    private final Clock clock;

    TaskDrafts(
            MyTasks myTasks,
            TaskTable table,
            TaskForms forms,
            DraftLocks locks,
            People people,
            CurrentUser currentUser,
            Clock clock) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.locks = locks;
        this.people = people;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Transactional(readOnly = true)
    public Opened open(String id) {
        LoadedTask task = requireOpen(id);
        PreparedForm form = forms.prepare(task);
        Draft draft = form.draft(task.draft());
        return new Opened(form, draft, forms.secret(task.row()));
    }

    /** Merges a page's changes into the draft exactly as typed, including invalid values. Secret forms are not saved. */
    @Transactional
    public Merged save(String id, PreparedForm form, DraftInput input) {
        locks.lockTask(id);
        LoadedTask task = requireWritable(id, input.automatic());
        UUID person = currentUser.person();
        Draft stored = stored(task, form).orElse(null);
        Merged merged = input.mergeInto(stored, person);
        if (!forms.secret(task.row()) && input.mustStore(merged, stored)) {
            Draft draft = merged.draft();
            table.saveDraft(id, person, clock.instant(), draft.data().toString(), draft.mergeState());
        }
        return merged;
    }

    /** Stores a draft that the caller has merged under the draft's lock. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void store(String id, Draft draft) {
        requireWritable(id, true);
        table.saveDraft(id, currentUser.person(), clock.instant(), draft.data().toString(), draft.mergeState());
    }

    private LoadedTask requireWritable(String id, boolean automatic) {
        LoadedTask task = requireOpen(id);
        if (isTaken(task)) {
            throw automatic
                    ? StateConflict.harmless(
                            "problem.draft-taken", name(task.row().assignee()))
                    : new StateConflict("problem.task-taken");
        }
        return task;
    }

    /** Whether nobody has written since this save. If so, nobody can until the transaction ends. */
    @Transactional(propagation = Propagation.MANDATORY)
    public boolean lockIfUnchanged(String id, PreparedForm form, Merged saved) {
        locks.lockTask(id);
        return table.find(id)
                .flatMap(it -> stored(it, form))
                .map(saved.draft()::hasSameContentAs)
                .orElse(true);
    }

    /** Initial data that come from a source count as a draft, because they can change while a page is open. */
    private Optional<Draft> stored(LoadedTask task, PreparedForm form) {
        return task.draft() == null && form.sources().isEmpty()
                ? Optional.empty()
                : Optional.of(form.draft(task.draft()));
    }

    private LoadedTask requireOpen(String id) {
        LoadedTask task = myTasks.load(id);
        TaskRow row = task.row();
        if (row.state() == TaskRow.State.DONE && row.doneBy() != null && row.seat() == null) {
            throw StateConflict.harmless("problem.draft-done", name(row.doneBy()));
        }
        HandleTask.requireOpen(row);
        return task;
    }

    boolean isTaken(LoadedTask task) {
        UUID assignee = task.row().assignee();
        return assignee != null && !assignee.equals(currentUser.person());
    }

    private String name(@Nullable UUID person) {
        return Optional.ofNullable(person)
                .flatMap(people::find)
                .map(PersonView::displayName)
                .orElse("");
    }
}
