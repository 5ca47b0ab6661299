package org.hito.publication.document;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The allowed answers of a step, or of one row in it. Whatever was not answered is empty.
 *
 * @param schema the version that was filled in, in the reader's language
 * @param prefix the key of the row's list with a dot, or empty
 */
record Answers(AllowedAnswers form, FormSchema schema, JsonNode data, String prefix, Approval approval) {

    static Answers of(AllowedAnswers form, FormSchema schema, ObjectNode all, Approval approval) {
        return new Answers(form, schema, AnswerFilter.allowed(form, schema, all), "", approval);
    }

    static Answers none(AllowedAnswers form) {
        return of(form, AnswerFilter.shipped(form), JsonNodeFactory.instance.objectNode(), Approval.UNSTATED);
    }

    String text(String key) {
        return data.path(key).isValueNode() ? data.path(key).asString("").strip() : "";
    }

    Optional<BigDecimal> number(String key) {
        return data.path(key).isNumber() ? data.path(key).decimalValueOpt() : Optional.empty();
    }

    Optional<LocalDate> day(String key) {
        try {
            return Optional.of(LocalDate.parse(text(key)));
        } catch (DateTimeParseException unanswered) {
            return Optional.empty();
        }
    }

    /** The label of the chosen option. */
    String choice(String key) {
        return label(key, text(key));
    }

    List<String> choices(String key) {
        return data.path(key)
                .valueStream()
                .map(it -> label(key, it.asString("")))
                .toList();
    }

    /** A chamber's copy of the form can ask for another currency. */
    String currency(String key) {
        return Stream.of(schema, AnswerFilter.shipped(form))
                .flatMap(it -> it.field(prefix + key).flatMap(FormField::currency).stream())
                .findFirst()
                .orElseThrow();
    }

    List<Answers> rows(String list) {
        return data.path(list)
                .valueStream()
                .map(it -> new Answers(form, schema, it, list + ".", approval))
                .toList();
    }

    /** The texts of one column of a list. */
    List<String> column(String list, String key) {
        return rows(list).stream()
                .map(it -> it.text(key))
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private String label(String key, String value) {
        return schema.field(prefix + key)
                .filter(it -> !it.options().isEmpty())
                .map(it -> it.labelOf(value))
                .orElse(value);
    }
}
