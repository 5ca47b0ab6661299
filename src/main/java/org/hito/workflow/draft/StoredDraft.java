package org.hito.workflow.draft;

import java.time.Instant;
import java.util.UUID;
import org.hito.form.FormDataValidator;
import org.hito.form.FormSchema;
import org.hito.form.ListIds;
import org.hito.form.RowNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A shared draft as the database holds it.
 *
 * @param changesOnly whether the data hold only changed answers, so that the others follow the form's initial data
 */
public record StoredDraft(
        String data, @Nullable String mergeState, UUID savedBy, Instant savedAt, boolean changesOnly) {

    /** All answers, as they were typed. */
    public ObjectNode answers(FormSchema schema, ObjectNode initial, JsonMapper json) {
        ObjectNode stored = (ObjectNode) json.readTree(data);
        return changesOnly ? Draft.withChanges(initial, FormDataValidator.carriedOver(schema, stored)) : stored;
    }

    /** @param ids those of the initial rows */
    public Draft read(FormSchema schema, ObjectNode initial, ListIds ids, JsonMapper json) {
        ObjectNode identified = ids.applyTo(initial);
        ObjectNode answers = answers(schema, identified, json);
        return Draft.read(
                schema,
                initial,
                mergeState == null ? RowNames.withIdsOf(identified, schema, answers) : answers,
                mergeState,
                savedBy);
    }
}
