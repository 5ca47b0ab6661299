package org.hito.command.refused;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.hito.form.typed.PlainText;

/**
 * The input of a form, as a browser has sent it.
 *
 * @param path where it was sent, without the context path
 * @param values by field name, without the fields that belong to the page, whose names start with an underscore
 */
public record PostedForm(String path, Map<String, List<String>> values) implements Serializable {

    /** Longer than any id, date or option. */
    private static final int MAX_CODE_LENGTH = 80;

    /** A text that somebody wrote, and its length as the limits count it. */
    public record Text(String value, int length) {}

    /** The values that are worth copying: those of several words, and very long ones. */
    public List<Text> texts() {
        return values.values().stream()
                .flatMap(List::stream)
                .filter(it ->
                        it.length() > MAX_CODE_LENGTH || it.strip().chars().anyMatch(Character::isWhitespace))
                .map(it -> new Text(it, PlainText.length(it)))
                .toList();
    }

    List<String> of(String field) {
        return values.getOrDefault(field, List.of());
    }
}
