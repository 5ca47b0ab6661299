package org.hito.council.body;

import org.hito.command.InputCheck;
import org.hito.platform.problem.BadInput;
import org.hito.platform.text.InvisibleCharacters;
import org.jspecify.annotations.Nullable;

/** Checks the required input fields of commands on councils and their seats. A missing field is a bad request. */
final class RequiredFields {

    private static final int MAX_LENGTH = 200;

    private RequiredFields() {}

    static String text(@Nullable String value, String field) {
        if (value == null
                || value.isBlank()
                || value.codePointCount(0, value.length()) > MAX_LENGTH
                || InvisibleCharacters.hasForbiddenInLine(value)) {
            throw new BadInput("problem.missing", field);
        }
        return value.strip();
    }

    /** A name that a person types. If it is too long, the error says by how much. */
    static String name(@Nullable String value, String field, InputCheck check) {
        if (value != null && !value.isBlank()) {
            check.verbatim(field, value, MAX_LENGTH);
            check.validate();
        }
        return text(value, field);
    }

    static <T> T value(@Nullable T value, String field) {
        if (value == null) {
            throw new BadInput("problem.missing", field);
        }
        return value;
    }
}
