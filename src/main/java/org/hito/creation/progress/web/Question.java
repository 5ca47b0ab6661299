package org.hito.creation.progress.web;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormOption;

/**
 * A field of a form, for reading only.
 *
 * @param options the labels of its choices, if they are few
 * @param parts the fields of a group, or the columns of a list
 */
record Question(String label, String help, String options, List<Question> parts) {

    private static final int MOST_OPTIONS = 15;

    static List<Question> of(List<FormField> fields) {
        return fields.stream()
                .filter(it -> !it.readonly())
                .flatMap(Question::of)
                .toList();
    }

    /** A group around a single question would only repeat its label. */
    private static Stream<Question> of(FormField field) {
        List<Question> parts = of(field.children());
        boolean onlyWraps = field.type() == FieldType.GROUP
                && parts.size() == 1
                && field.help().isEmpty();
        return onlyWraps || field.label().isBlank()
                ? parts.stream()
                : Stream.of(new Question(field.label(), field.help(), options(field), parts));
    }

    private static String options(FormField field) {
        return field.options().size() > MOST_OPTIONS
                ? ""
                : field.options().stream().map(FormOption::label).collect(Collectors.joining(" · "));
    }
}
