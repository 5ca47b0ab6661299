package org.hito.workflow.correction;

import java.util.Map;
import java.util.UUID;
import org.hito.annulment.Annullable;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;

/**
 * A type of record that users can correct as well as annul, in the form with which it was entered. A bean of this type
 * gets the page and the API route {@code /records/<type>/<id>/correct}.
 */
public interface Correctable<R> extends Annullable<R> {

    /** The record's form, with the stored values as its initial data. */
    TaskForms.PreparedForm form(R record);

    /** The initiative that owns the files in the form. */
    @Nullable
    UUID initiative(R record);

    /** Validates the input and stores it. Returns the id of the corrected record, which is a new one if the old one is annulled. */
    UUID correct(R record, FormInput input, String grounds);

    /**
     * @param id as {@link #correct} returns it
     * @param councilItem on which the council decides about part of the correction, or null
     */
    record Submitted(UUID id, @Nullable UUID councilItem) {}

    /** Like {@link #correct}. A type overrides it if some of its changes need the council's approval. */
    default Submitted submit(R record, FormInput input, String grounds) {
        return new Submitted(correct(record, input, grounds), null);
    }

    /** If false, the page asks for no reason, and the grounds of a correction may be empty. */
    default boolean needsGrounds() {
        return true;
    }

    /** Other names that the API accepts for fields of the form. */
    default Map<String, String> aliases(R record) {
        return Map.of();
    }

    @Override
    default boolean correctable() {
        return true;
    }
}
