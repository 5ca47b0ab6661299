package org.hito.workflow.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.ChangeLog;
import org.hito.command.FormVersion;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Thrown when a form is submitted for a record that has changed since the form was opened. The submission is rolled back,
 * and {@link CommandFormPage} shows the user's changes merged with the current values.
 */
public final class StaleForm extends RuntimeException {

    /**
     * @param current the form with the values that are stored now
     * @param data the user's changes, applied to these values
     * @param changed the fields that another user changed
     * @param contested those of them where the user's value would replace the other's
     */
    record Merge(
            TaskForms.PreparedForm current,
            ObjectNode data,
            List<FormField> changed,
            List<FormField> contested,
            @Nullable ChangeLog log) {}

    private final transient Merge merge;

    private StaleForm(Merge merge) {
        this.merge = merge;
    }

    /** Compares the request's {@link FormVersion}, if it has one, with a form that was loaded under the record's lock. */
    public static void reject(TaskForms.PreparedForm current, ObjectNode typed, @Nullable ChangeLog log) {
        detect(current, typed, log).ifPresent(stale -> {
            throw stale;
        });
    }

    static Optional<StaleForm> detect(TaskForms.PreparedForm current, ObjectNode typed, @Nullable ChangeLog log) {
        return FormVersion.sent()
                .map(opened -> merge(opened, current, typed, log))
                .filter(it -> !it.changed().isEmpty())
                .map(StaleForm::new);
    }

    Merge merge() {
        return merge;
    }

    private static Merge merge(
            FormVersion opened, TaskForms.PreparedForm current, ObjectNode typed, @Nullable ChangeLog log) {
        ObjectNode data = FormDataValidator.overlay(current.schema(), typed, current.initial());
        List<FormField> changed = answerable(current.schema().fields())
                .filter(it -> opened.conflicts(it.key(), current.data().get(it.key()), data.get(it.key())))
                .toList();
        List<FormField> contested = new ArrayList<>();
        for (FormField field : changed) {
            String key = field.key();
            JsonNode saved = current.data().get(key);
            if (opened.had(key, data.get(key))) {
                data.set(key, saved);
            } else if (saved instanceof ArrayNode theirs && data.get(key) instanceof ArrayNode mine) {
                opened.mergeRows(key, theirs, mine)
                        .ifPresentOrElse(it -> data.set(key, it), () -> contested.add(field));
            } else {
                contested.add(field);
            }
        }
        return new Merge(current, data.removeNulls(), changed, contested, log);
    }

    private static Stream<FormField> answerable(List<FormField> fields) {
        return fields.stream().flatMap(it -> it.hasKey() ? Stream.of(it) : answerable(it.children()));
    }
}
