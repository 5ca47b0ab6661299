package org.hito.operation.founding.process;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.OpenSeats;
import org.hito.operation.founding.AdvisersDraft;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prefills and validates the task form that names the members of an initiative's advisory council, starting from those
 * planned during its creation. Firms and people may be left for later.
 */
@Component
class NameAdvisersHandler implements FormHandler<NameAdvisersForm> {

    static final String LATER = OpenSeats.LATER;

    private static final String POST = "seats.post";

    private final AdvisersDraft draft;
    private final MessageSource messages;
    private final JsonMapper json;

    NameAdvisersHandler(AdvisersDraft draft, MessageSource messages, JsonMapper json) {
        this.draft = draft;
        this.messages = messages;
        this.json = json;
    }

    /** The current data take precedence over the last submission. */
    @Override
    public boolean beginsWithLastEntry() {
        return false;
    }

    /** Shows open seats as open, and proposes no post where the design names nobody. */
    @Override
    public FormPrefill prefill(TaskFacts task) {
        OpenSeats openSeats = new OpenSeats(messages, LocaleContextHolder.getLocale());
        AdvisersDraft.Draft found = draft.of(task.initiativeId());
        ObjectNode data = json.createObjectNode();
        ArrayNode rows = data.putArray("seats");
        for (AdvisersDraft.Place place : found.places()) {
            ObjectNode row = rows.addObject()
                    .put("designed", openSeats.described(place.designed()))
                    .put("firm", orLater(place.firm()))
                    .put("holder", orLater(place.person()));
            if (!place.holder().isEmpty()) {
                row.put("post", place.post().name());
            }
        }
        return new FormPrefill(
                data, Map.of("firms", options(found.firms(), "firm"), "people", options(found.people(), "holder")));
    }

    @Override
    public FormSchema offered(TaskFacts task, FormSchema form) {
        return form.field(POST).isEmpty()
                ? form
                : form.allowingEmpty(POST)
                        .withHelp(
                                POST, messages.getMessage("founding.post.help", null, LocaleContextHolder.getLocale()));
    }

    private static String orLater(@Nullable UUID id) {
        return id == null ? LATER : id.toString();
    }

    private List<FormOption> options(Map<UUID, String> known, String field) {
        List<FormOption> options = new ArrayList<>();
        known.forEach((id, name) -> options.add(new FormOption(id.toString(), name)));
        options.add(new FormOption(
                LATER, messages.getMessage("founding.later." + field, null, LocaleContextHolder.getLocale())));
        return options;
    }

    @Override
    public List<FieldError> validateAcrossFields(TaskFacts task, Answers answers) {
        List<FieldError> errors = new ArrayList<>();
        Set<String> named = new HashSet<>();
        List<Answers> rows = answers.rows("seats");
        for (int i = 0; i < rows.size(); i++) {
            String firm = rows.get(i).text("firm").orElse(LATER);
            String holder = rows.get(i).text("holder").orElse(LATER);
            if (!firm.equals(LATER) && !named.add(firm)) {
                errors.add(wrong(i, "firm", "distinct"));
            }
            if (!holder.equals(LATER) && !named.add(holder)) {
                errors.add(wrong(i, "holder", "distinct"));
            }
            if (!holder.equals(LATER) && firm.equals(LATER)) {
                errors.add(wrong(i, "firm", "firm-of-adviser"));
            }
            if (!holder.equals(LATER) && rows.get(i).text("post").isEmpty()) {
                errors.add(FieldError.of("seats[%d].post".formatted(i), "required"));
            }
        }
        return errors;
    }

    private static FieldError wrong(int row, String field, String kind) {
        return new FieldError("seats[%d].%s".formatted(row, field), "option", Map.of("kind", kind));
    }

    /** The next step of the process creates the council. */
    @Override
    public Map<String, Object> submitted(TaskFacts task, NameAdvisersForm form) {
        return Map.of();
    }
}
