package org.hito.workflow.draft;

import java.time.Instant;
import java.util.UUID;
import org.hito.form.FormDataValidator;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.ListIds;
import org.hito.form.RowNames;
import org.hito.form.SourceValues;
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

    /**
     * The draft after it has followed its sources.
     *
     * @param ids those of the initial rows
     * @param sources with the values that belong to the initial data
     */
    public Draft read(FormSchema schema, ObjectNode initial, ListIds ids, FormSources sources) {
        ObjectNode identified = ids.applyTo(initial);
        ObjectNode answers = answers(schema, identified, JsonMapper.shared());
        return Draft.read(
                        schema,
                        initial,
                        mergeState == null ? RowNames.withIdsOf(identified, schema, answers) : answers,
                        mergeState,
                        savedBy)
                .following(sources(schema, sources));
    }

    /** The form's sources with the values that this draft was saved with. An answer that it lacks has those of the initial data. */
    public FormSources sources(FormSchema schema, FormSources sources) {
        SourceValues stored = Draft.sourceValues(mergeState);
        if (!changesOnly || sources.isEmpty()) {
            return sources.having(stored);
        }
        ObjectNode changes = FormDataValidator.carriedOver(
                schema, (ObjectNode) JsonMapper.shared().readTree(data));
        return sources.having(stored.with(sources.seen(), path -> !changes.has(Cell.topLevelKey("." + path))));
    }
}
