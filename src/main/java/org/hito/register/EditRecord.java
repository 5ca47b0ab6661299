package org.hito.register;

import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.Edit;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.form.FormField;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base command for a routine update of a {@link Register} record, such as entering an outcome, in a form of its own.
 * Unlike the built-in correction of mistakes, it needs no reason. It logs the whole record under its own audit event.
 */
public abstract class EditRecord<T extends Record> implements FormCommand<T, T>, Edit<T>, SubjectLoader<T> {

    private final Register<T> register;
    private final String event;

    protected EditRecord(Register<T> register, String event) {
        this.register = register;
        this.event = event;
    }

    /** Changes the columns before they are stored. The input has been validated. */
    protected void complete(ObjectNode columns, T before) {}

    @Override
    public Permission permission(T record) {
        return register.annullable().permission(register.row(record));
    }

    @Override
    public ChangeLog changes(T record) {
        StoredRow row = register.row(record);
        return ChangeLog.of(row.stream(), event).about(row.id());
    }

    @Override
    public FormPrefill prefill(T record) {
        StoredRow row = register.row(record);
        FormPrefill options = register.annullable().options(row);
        ObjectNode data = register.annullable().fields().answers(row);
        return options.withData(data);
    }

    /** The record has more values than the form has fields. */
    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, T record) {
        form.initial()
                .retain(FormField.flatten(form.schema().fields()).stream()
                        .map(FormField::key)
                        .toList());
        return form;
    }

    @Override
    public T execute(T before, FormInput input) {
        ObjectNode columns = register.annullable().accept(register.row(before), input, it -> complete(it, before));
        return register.store().change(before, event, columns);
    }

    @Override
    public T find(Target target) {
        return register.store().get(target.text("id"));
    }

    @Override
    public T lock(Target target) {
        T record = find(target);
        register.store().lock(record);
        return find(target);
    }

    @Override
    public String page(T record) {
        return register.page(record);
    }

    @Override
    public String title(T record) {
        return register.columns().title(record);
    }

    @Override
    public @Nullable UUID initiative(T record) {
        return register.store().initiative(record);
    }
}
