package org.hito.creation.progress.web;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
                .flatMap(it -> it.label().isBlank()
                        ? of(it.children()).stream()
                        : Stream.of(new Question(it.label(), it.help(), options(it), of(it.children()))))
                .toList();
    }

    private static String options(FormField field) {
        return field.options().size() > MOST_OPTIONS
                ? ""
                : field.options().stream().map(FormOption::label).collect(Collectors.joining(" · "));
    }
}
