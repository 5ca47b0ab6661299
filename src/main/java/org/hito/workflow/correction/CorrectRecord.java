package org.hito.workflow.correction;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.Annullable;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.form.FormField;
import org.hito.form.FormInvalid;
import org.hito.form.FormSchema;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.FormCommands;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.StaleForm;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Corrects some fields of a record. The others keep their values, and the whole record is validated by its own form. */
@CommandRoute(
        name = "correct-record",
        summary = "Correct the given fields of a record, with reasons",
        page = "/records/{type}/{id}/correct",
        customPage = true)
public class CorrectRecord
        implements InputCommand<AnnullableRecord, CorrectRecord.RecordCorrection, CorrectRecord.CorrectedRecord>,
                Edit<AnnullableRecord> {

    /** @param data the fields to change, by the keys of the record's form. Null clears a field */
    public record RecordCorrection(
            @Nullable ObjectNode data, @Nullable String grounds) {}

    /**
     * @param id of the corrected record. For money it differs from the id in the request, whose entry is now annulled
     * @param councilItem present only if the council was asked. The values that need its approval have not changed yet
     */
    public record CorrectedRecord(
            String type,
            UUID id,
            String path,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            UUID councilItem) {}

    /** A record's form as the page shows it, with the field for the reasons. */
    public record CorrectionForm(
            TaskForms.PreparedForm form, @Nullable UUID initiative) {}

    private record Stored<R>(Correctable<R> type, R record) {

        static <R> Stored<?> of(Annullable<R> type, R record) {
            return new Stored<>((Correctable<R>) type, record);
        }

        @Nullable
        UUID initiative() {
            return type.initiative(record);
        }

        TaskForms.PreparedForm form() {
            TaskForms.PreparedForm form = type.form(record);
            return form.withSchema(form.schema().correcting(form.initial()));
        }

        /** A read-only field takes its value from the form, and is an error if it is sent. A stored value that no longer applies is dropped. */
        ObjectNode overlay(TaskForms.PreparedForm form, ObjectNode changes) {
            Map<String, String> aliases = type.aliases(record);
            ObjectNode data = form.initial().deepCopy();
            form.schema().fields().stream().filter(FormField::readonly).forEach(it -> data.remove(it.key()));
            changes.forEachEntry((key, value) -> data.set(aliases.getOrDefault(key, key), value));
            ObjectNode shown = form.schema().withoutHidden(data, form.initial());
            data.remove(data.propertyNames().stream()
                    .filter(it -> !changes.has(it) && !shown.has(it))
                    .toList());
            return data.removeNulls();
        }

        CorrectedRecord correct(FormInput input, String grounds) {
            Correctable.Submitted done = type.submit(record, input, grounds);
            return new CorrectedRecord(type.type(), done.id(), type.page(type.find(done.id())), done.councilItem());
        }
    }

    private static final String GROUNDS = "correctionGrounds";

    private final AnnullableRecordLoader records;
    private final FormCommands forms;
    private final MessageSource messages;

    CorrectRecord(AnnullableRecordLoader records, FormCommands forms, MessageSource messages) {
        this.records = records;
        this.forms = forms;
        this.messages = messages;
    }

    @Override
    public Permission permission(AnnullableRecord record) {
        return records.permission(record)
                .unless(!record.correctable(), () -> new StateConflict("problem.record-not-correctable"))
                .and(record.correctionPermission());
    }

    /** Throws unless the current user may correct the record. */
    public CorrectionForm form(AnnullableRecord subject) {
        permission(subject).require();
        Stored<?> stored = subject.apply(Stored::of);
        return new CorrectionForm(askingGrounds(stored, stored.form()), stored.initiative());
    }

    /** The record's form with its stored values, for any reader of the record. Empty if it cannot be corrected. */
    public Optional<TaskForms.PreparedForm> stored(AnnullableRecord subject) {
        return subject.correctable() ? Optional.of(subject.apply(Stored::of).form()) : Optional.empty();
    }

    @Override
    public @Nullable ChangeLog changes(AnnullableRecord subject) {
        return subject.changes().orElse(null);
    }

    /** Converts what the page has sent. A field that it left empty is cleared. */
    public static RecordCorrection fromPage(TaskForms.PreparedForm form, ObjectNode typed) {
        ObjectNode data = typed.deepCopy();
        FormField.flatten(form.schema().fields()).stream()
                .filter(it -> it.hasKey() && !it.readonly() && !data.has(it.key()))
                .forEach(it -> data.putNull(it.key()));
        String grounds = data.path(GROUNDS).asString("");
        data.remove(GROUNDS);
        return new RecordCorrection(data, grounds);
    }

    /** The page's name for the field {@code grounds}. */
    public static FormInvalid onPage(FormInvalid invalid) {
        return invalid.renamed("grounds", GROUNDS);
    }

    @Override
    public CorrectedRecord execute(AnnullableRecord subject, RecordCorrection input, InputCheck check) {
        Stored<?> stored = subject.apply(Stored::of);
        String grounds = stored.type().needsGrounds()
                ? check.grounds(input.grounds())
                : Objects.requireNonNullElse(check.optionalGrounds(input.grounds()), "");
        ObjectNode changes = Objects.requireNonNullElseGet(input.data(), JsonNodeFactory.instance::objectNode);
        if (changes.isEmpty()) {
            check.add(FieldError.of("data", "required"));
        }
        check.validate();
        TaskForms.PreparedForm form = stored.form();
        ObjectNode data = stored.overlay(form, changes);
        StaleForm.reject(askingGrounds(stored, form), data.deepCopy().put(GROUNDS, grounds), null);
        return stored.correct(forms.input(form, data, stored.initiative()), grounds);
    }

    private TaskForms.PreparedForm askingGrounds(Stored<?> stored, TaskForms.PreparedForm form) {
        if (!stored.type().needsGrounds()) {
            return form;
        }
        return form.withQuestion(
                new FormSchema.ExtraQuestion(GROUNDS, text("part"), text("grounds"), text("help"), true));
    }

    private String text(String key) {
        return messages.getMessage("correct." + key, null, LocaleContextHolder.getLocale());
    }
}
