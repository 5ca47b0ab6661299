package org.hito.register;

import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.hito.audit.AuditEntry;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base class of commands that add a record to a {@link Register} (a declared record type with generated pages). It
 * uses the register's form, permission and rules. Extend it and add a {@code CommandRoute} if the command that
 * {@link Register#addCommand} generates is not enough.
 *
 * @param <S> what the record is added to, such as an initiative
 */
public abstract class AddRecord<S, T extends Record> implements FormCommand<S, T> {

    private final Register<T> register;
    private final Function<S, Map<String, UUID>> references;

    /** @param references the columns that the subject fills, such as {@code initiative} */
    protected AddRecord(Register<T> register, Function<S, Map<String, UUID>> references) {
        this.register = register;
        this.references = references;
    }

    /** Adds the columns that the form does not fill. The input has been validated. */
    protected void complete(ObjectNode columns, S subject, FormInput input) {}

    protected AuditEntry entry(T added, FormInput input) {
        return register.store().type().entry(register.addedEvent(), added);
    }

    @Override
    public Permission permission(S subject) {
        return register.annullable().permission(newRow(subject));
    }

    /** A date that the record must have starts as today. */
    @Override
    public FormPrefill prefill(S subject) {
        FormPrefill options = register.annullable().options(newRow(subject));
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        register.store().fields().stream()
                .filter(it -> it.type() == LocalDate.class && !it.isNullable())
                .flatMap(it -> register.annullable().fields().keyOf(it.column()).stream())
                .forEach(key -> data.put(key, register.today().toString()));
        return options.withData(data);
    }

    @Override
    public T execute(S subject, FormInput input) {
        StoredRow row = newRow(subject);
        ObjectNode columns = register.annullable().accept(row, input, it -> complete(it, subject, input));
        return register.store().add(columns.setAll(row.columns()), it -> entry(it, input));
    }

    private StoredRow newRow(S subject) {
        return register.newRow(references.apply(subject));
    }
}
