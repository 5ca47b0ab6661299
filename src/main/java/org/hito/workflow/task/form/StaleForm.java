package org.hito.workflow.task.form;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.command.FormVersion;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.draft.DraftMerge;
import org.hito.workflow.draft.Merged;
import org.hito.workflow.draft.PageState;
import org.hito.workflow.task.command.CommandFormPage;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Thrown when a form is submitted for a record that has changed since the form was opened. The submission is rolled back,
 * and {@link CommandFormPage} shows the user's changes merged with the current values.
 */
public final class StaleForm extends RuntimeException {

    /**
     * @param current the form with the values that are stored now
     * @param draft the user's changes, applied to these values
     * @param changed the fields that another user changed
     * @param contested those of them where the user's value would replace the other's
     */
    public record Merge(
            PreparedForm current,
            Draft draft,
            List<FormField> changed,
            List<FormField> contested,
            @Nullable ChangeLog log) {}

    private final transient FormVersion opened;
    private final transient PreparedForm current;
    private final transient List<FormField> changed;
    private final transient @Nullable ChangeLog log;

    private StaleForm(FormVersion opened, PreparedForm current, List<FormField> changed, @Nullable ChangeLog log) {
        this.opened = opened;
        this.current = current;
        this.changed = changed;
        this.log = log;
    }

    /** The version of a record: each field as a whole, which finds a change, and each cell, which merges it. */
    public static FormVersion version(PreparedForm stored) {
        return FormVersion.of(
                Stream.concat(stored.data().properties().stream(), stored.asDraft().versionEntries().stream())
                        .toList());
    }

    /** Compares the request's {@link FormVersion}, if it has one, with a form that was loaded under the record's lock. */
    public static void reject(PreparedForm current, ObjectNode typed, @Nullable ChangeLog log) {
        detect(current, typed, log).ifPresent(stale -> {
            throw stale;
        });
    }

    public static Optional<StaleForm> detect(PreparedForm current, ObjectNode typed, @Nullable ChangeLog log) {
        return FormVersion.sent().flatMap(opened -> {
            ObjectNode data = FormDataValidator.overlay(current.schema(), typed, current.initial());
            List<FormField> changed = FormField.flatten(current.schema().fields()).stream()
                    .filter(it -> opened.conflicts(it.key(), current.data().get(it.key()), data.get(it.key())))
                    .toList();
            return changed.isEmpty() ? Optional.empty() : Optional.of(new StaleForm(opened, current, changed, log));
        });
    }

    /** @param typed the submitted answers, with the ids of their rows */
    public Merge merge(Draft typed, UUID person) {
        ObjectNode plain = FormDataValidator.overlay(current.schema(), typed.data(), current.initial());
        ObjectNode saved = current.asDraft().answers();
        ObjectNode mine = typed.answers();
        ObjectNode theirs = typed.answers();
        for (FormField field : changed) {
            copy(field.key(), saved, theirs);
            if (opened.had(field.key(), plain.get(field.key()))) {
                copy(field.key(), saved, mine);
            }
        }
        Merged merged = DraftMerge.of(draft(mine), draft(theirs), PageState.once(opened), person);
        List<FormField> contested = changed.stream()
                .filter(it -> merged.contested().contains(it.key()))
                .toList();
        // The record keeps the other user's values, and the page shows them.
        return new Merge(current, merged.draft().withOnlyConflictsOf(person), changed, contested, log);
    }

    private Draft draft(ObjectNode answers) {
        return Draft.of(current.schema(), current.initial(), answers);
    }

    private static void copy(String key, ObjectNode from, ObjectNode to) {
        to.remove(key);
        if (from.has(key)) {
            to.set(key, from.get(key));
        }
    }
}
