package org.hito.command;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;

/**
 * A field of a hand-written edit form.
 *
 * @param name the request parameter
 * @param label a message key, or a text that is already translated
 * @param saved the stored value: a Boolean for a checkbox, a Set for several. Null if it is empty, or not part of the record.
 * @param display converts a parameter value to a message key or a translated text; null shows it as it is
 */
public record EditField(
        String name,
        String label,
        @Nullable Object saved,
        @Nullable UnaryOperator<String> display) {

    public static EditField of(String name, String label, @Nullable Object saved) {
        return new EditField(name, label, saved, null);
    }

    /** A choice whose options have message keys that begin with the prefix. */
    public static EditField choice(String name, String label, @Nullable Object saved, String prefix) {
        return new EditField(name, label, saved, it -> prefix + "." + it);
    }

    /** The submitted value, or null if the form has no such input. A browser sends nothing for an empty checkbox. */
    @Nullable
    Collection<String> typed(MultiValueMap<String, String> parameters) {
        return saved instanceof Boolean || saved instanceof Set
                ? new LinkedHashSet<>(parameters.getOrDefault(name, List.of()))
                : parameters.get(name);
    }

    /** The stored value as a browser would submit it. */
    List<String> savedParameters() {
        return saved instanceof Collection<?> several
                ? several.stream().map(String::valueOf).toList()
                : List.of(Objects.toString(saved, ""));
    }
}
