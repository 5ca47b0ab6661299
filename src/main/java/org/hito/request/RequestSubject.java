package org.hito.request;

import java.util.Optional;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import tools.jackson.databind.node.ObjectNode;

/** Derives the title of a {@link Request} (a run of a chamber-defined process) from the first text in its start form. */
final class RequestSubject {

    private static final int MAX_LENGTH = 120;

    private RequestSubject() {}

    /** A text with a pattern, such as a mail address, says nothing about the matter and is left out. */
    static Optional<String> of(FormSchema form, ObjectNode answers) {
        return FormField.flatten(form.fields()).stream()
                .filter(it -> it.type().isText() && it.validation().pattern() == null)
                .map(it -> answers.path(it.key())
                        .asString("")
                        .replaceAll("\\s+", " ")
                        .strip())
                .filter(it -> !it.isEmpty())
                .findFirst()
                .map(it -> shortened(it, MAX_LENGTH));
    }

    static String shortened(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int space = text.lastIndexOf(' ', longest - 1);
        return text.substring(0, space > 0 ? space : text.offsetByCodePoints(longest, -1)) + "…";
    }
}
