package org.hito.workflow.task;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.form.FieldError;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.platform.CommunityCalendar;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Answers of a form that are right by themselves; what is missing or refused is not among them. */
public record Answers(ObjectNode data) {

    /** Property of a date field: {@link #HAPPENED} where the day cannot be ahead. */
    private static final String DAY = "day";

    private static final String HAPPENED = "past";

    public Optional<LocalDate> day(String field) {
        return text(field).map(LocalDate::parse);
    }

    public Optional<String> text(String field) {
        return Optional.ofNullable(data.get(field)).flatMap(it -> it.asStringOpt());
    }

    /** Refuses a day that has not come yet. */
    public List<FieldError> notAhead(String field, CommunityCalendar calendar) {
        return day(field).filter(calendar::ahead).stream()
                .map(it -> FieldError.notAfter(field, calendar.today()))
                .toList();
    }

    /** The same of every field that asks for the day of what has been: of data, a meeting, a document. */
    List<FieldError> notAhead(List<FormField> fields, CommunityCalendar calendar) {
        return fields.stream()
                .flatMap(it -> HAPPENED.equals(it.properties().get(DAY))
                        ? notAhead(it.key(), calendar).stream()
                        : inside(it).entrySet().stream()
                                .flatMap(part -> part.getValue().notAhead(it.children(), calendar).stream()
                                        .map(error -> new FieldError(
                                                part.getKey() + error.field(), error.code(), error.args()))))
                .toList();
    }

    /** What stands in a group or in the rows of a list, by the beginning of its path. */
    private Map<String, Answers> inside(FormField field) {
        if (!field.hasKey()) {
            return Map.of("", this);
        }
        JsonNode found = data.path(field.key());
        Map<String, Answers> parts = new LinkedHashMap<>();
        if (found instanceof ObjectNode group) {
            parts.put(field.key() + ".", new Answers(group));
        } else if (field.type() == FieldType.LIST) {
            rows(field.key()).forEach(it -> parts.put(field.key() + "[" + parts.size() + "].", it));
        }
        return parts;
    }

    /** Refuses a day that lies too early. */
    public List<FieldError> notBefore(String field, LocalDate first) {
        return day(field).filter(it -> it.isBefore(first)).stream()
                .map(it -> FieldError.notBefore(field, first))
                .toList();
    }

    /** Every row of a list, in its place also where some of it is wrong. */
    public List<Answers> rows(String list) {
        return data.path(list)
                .valueStream()
                .map(it -> new Answers((ObjectNode) it))
                .toList();
    }
}
