package org.hito.workflow.task.form;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The submitted values of a form that passed validation field by field. It is the input for checks that compare several
 * fields. Missing and rejected values are left out.
 */
public record Answers(ObjectNode data) {

    /** A date field's property; {@link #HAPPENED} means that the date must not be in the future. */
    private static final String DAY = "day";

    private static final String HAPPENED = "past";

    /** A date field's property: the key of the date beside it that starts its period. */
    private static final String NOT_BEFORE = "notBefore";

    public Optional<LocalDate> day(String field) {
        return text(field).map(LocalDate::parse);
    }

    public Optional<String> text(String field) {
        return Optional.ofNullable(data.get(field)).flatMap(it -> it.asStringOpt());
    }

    /** Returns an error if the date is in the future. */
    public List<FieldError> notInFuture(String field, CommunityCalendar calendar) {
        return day(field).filter(calendar::ahead).stream()
                .map(it -> FieldError.notAfter(field, calendar.today()))
                .toList();
    }

    /** Checks the same for every field that asks for a past date, such as that of data, a meeting or a document. */
    List<FieldError> notInFuture(List<FormField> fields, CommunityCalendar calendar) {
        return days(fields, "")
                .filter(it -> HAPPENED.equals(it.field().properties().get(DAY)) && calendar.ahead(it.day()))
                .map(it -> FieldError.notAfter(it.path(), calendar.today()))
                .toList();
    }

    /** Returns an error for every past date that its field disallows. A date that the form started with has only become past. */
    List<FieldError> notPassed(List<FormField> fields, @Nullable ObjectNode initial, LocalDate today) {
        return days(fields, "")
                .filter(it -> it.field().properties().containsKey(FormField.NOT_PASSED)
                        && it.day().isBefore(today))
                .filter(it -> !it.isAmong(initial))
                .map(it -> FieldError.notBefore(it.path(), today))
                .toList();
    }

    /** Returns an error for every period that ends before it starts. */
    List<FieldError> inOrder(List<FormField> fields) {
        return days(fields, "")
                .flatMap(end -> end.start().filter(end.day()::isBefore).stream()
                        .map(start -> FieldError.notBefore(end.path(), start)))
                .toList();
    }

    /**
     * @param path with row numbers, as in errors
     * @param level the answers of its form, group or row
     */
    record AnsweredDay(FormField field, String path, LocalDate day, Answers level) {

        /** Rows can move, so a date counts as initial if any row had it under the same key. */
        boolean isAmong(@Nullable ObjectNode initial) {
            return initial != null && initial.findValuesAsString(field.key()).contains(day.toString());
        }

        private Optional<LocalDate> start() {
            try {
                return level.day(field.properties().getOrDefault(NOT_BEFORE, ""));
            } catch (DateTimeParseException notADate) {
                return Optional.empty();
            }
        }
    }

    /** The dates that can be entered in these fields, including those in groups and lists. */
    Stream<AnsweredDay> days(List<FormField> fields, String prefix) {
        return fields.stream()
                .filter(it -> !it.readonly())
                .flatMap(it -> it.type() == FieldType.DATE
                        ? day(it.key()).stream().map(day -> new AnsweredDay(it, prefix + it.key(), day, this))
                        : inside(it).entrySet().stream()
                                .flatMap(part -> part.getValue().days(it.children(), prefix + part.getKey())));
    }

    /** Returns the answers inside a group or in each row of a list, by path prefix. */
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

    /** Returns an error if the date is too early. */
    public List<FieldError> notBefore(String field, LocalDate first) {
        return day(field).filter(it -> it.isBefore(first)).stream()
                .map(it -> FieldError.notBefore(field, first))
                .toList();
    }

    /** Returns every row of a list in its original position, even if some of its answers are invalid. */
    public List<Answers> rows(String list) {
        return data.path(list)
                .valueStream()
                .map(it -> new Answers((ObjectNode) it))
                .toList();
    }
}
