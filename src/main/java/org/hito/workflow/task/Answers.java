package org.hito.workflow.task;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
        return days(fields, "")
                .filter(it -> HAPPENED.equals(it.field().properties().get(DAY)) && calendar.ahead(it.day()))
                .map(it -> FieldError.notAfter(it.path(), calendar.today()))
                .toList();
    }

    /** @param path with row numbers, as in errors */
    record AnsweredDay(FormField field, String path, LocalDate day) {}

    /** The dates that can be entered in these fields, including those in groups and lists. */
    Stream<AnsweredDay> days(List<FormField> fields, String prefix) {
        return fields.stream()
                .filter(it -> !it.readonly())
                .flatMap(it -> it.type() == FieldType.DATE
                        ? day(it.key()).stream().map(day -> new AnsweredDay(it, prefix + it.key(), day))
                        : inside(it).entrySet().stream()
                                .flatMap(part -> part.getValue().days(it.children(), prefix + part.getKey())));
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
