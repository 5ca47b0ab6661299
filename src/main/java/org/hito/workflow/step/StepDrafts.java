package org.hito.workflow.step;

import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import org.hito.command.FormDataRequest;
import org.hito.command.FormVersion;
import org.hito.form.FormDataValidator;
import org.hito.form.FormValidationResult;
import org.hito.form.ListIds;
import org.hito.platform.CurrentUser;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftGuard;
import org.hito.workflow.draft.DraftInput;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.task.form.FormSubmission;
import org.hito.workflow.task.form.TaskDrafts;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.hito.workflow.task.step.PlannedTask;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the draft of a step, before and after its task opens. The caller checks the permission, and holds
 * the step's draft lock from reading a draft to writing it.
 */
@Component
public class StepDrafts {

    private final StepDraftTable table;
    private final TaskDrafts taskDrafts;
    private final DraftGuard guard;
    private final FormSubmission submission;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final JsonMapper json;

    StepDrafts(
            StepDraftTable table,
            TaskDrafts taskDrafts,
            DraftGuard guard,
            FormSubmission submission,
            CurrentUser currentUser,
            Clock clock,
            JsonMapper json) {
        this.table = table;
        this.taskDrafts = taskDrafts;
        this.guard = guard;
        this.submission = submission;
        this.currentUser = currentUser;
        this.clock = clock;
        this.json = json;
    }

    public StepDraft read(PlannedTask step, @Nullable String task, PreparedForm form) {
        StoredDraft stored = table.find(step, task).orElse(null);
        return new StepDraft(step, task, form, form.draft(stored), stored);
    }

    /** Merges a page's changes into the draft exactly as typed, including invalid values. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Merged save(StepDraft current, DraftInput input) {
        Merged merged = input.mergeInto(current.draft(), currentUser.person());
        if (input.mustStore(merged, current.draft())) {
            store(current, merged.draft(), Set.of());
        }
        return merged;
    }

    /** Replaces the given top-level answers. Their types are checked, completeness is not. */
    @Transactional(propagation = Propagation.MANDATORY)
    public StepDraft change(StepDraft current, FormDataRequest request) {
        PreparedForm form = current.form();
        ObjectNode sent = submission.data(request, form.schema().id());
        Set<String> keys = new HashSet<>(sent.propertyNames());
        // The other answers decide which fields are hidden.
        FormValidationResult checked = FormDataValidator.check(
                form.schema(), current.draft().data().setAll(sent), form.initial(), FormDataValidator.Mode.DRAFT);
        submission.rejectIfInvalid(
                form.schema(),
                checked.errors().stream()
                        .filter(it -> keys.contains(it.field())
                                || keys.contains(it.field().split("[.\\[]", -1)[0]))
                        .toList());
        Draft changed =
                current.draft().with(only(keys, ListIds.of(sent).applyTo(checked.data())), currentUser.person());
        guard.requireSeen(current.draft(), changed);
        store(current, changed, keys);
        return read(current.step(), current.task(), form);
    }

    /** An answer that somebody has given stays, even if it equals the initial value of the moment. */
    private void store(StepDraft current, Draft draft, Set<String> given) {
        if (current.task() != null) {
            taskDrafts.store(current.task(), draft);
            return;
        }
        ObjectNode data = draft.data();
        Set<String> keys = new HashSet<>(given);
        if (current.stored() != null) {
            keys.addAll(json.readTree(current.stored().data()).propertyNames());
        }
        keys.removeIf(it -> FormVersion.isEmpty(data.path(it)));
        keys.addAll(draft.changedKeys());
        keys.addAll(draft.keysWithOtherOriginsThan(current.form().draft(null)));
        if (keys.isEmpty() && !draft.hasConflicts()) {
            table.delete(current.step());
        } else {
            table.put(
                    current.step(),
                    new StoredDraft(
                            only(keys, data).toString(),
                            draft.mergeState(),
                            currentUser.person(),
                            clock.instant(),
                            true));
        }
    }

    /** A key without an answer gets null. */
    private static ObjectNode only(Set<String> keys, ObjectNode answers) {
        ObjectNode chosen = answers.objectNode();
        keys.stream().sorted().forEach(it -> chosen.set(it, answers.has(it) ? answers.get(it) : answers.nullNode()));
        return chosen;
    }
}
