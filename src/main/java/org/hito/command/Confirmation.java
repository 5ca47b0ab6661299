package org.hito.command;

import java.lang.reflect.AnnotatedElement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.platform.idempotency.Idempotency;
import org.jspecify.annotations.Nullable;
import org.springframework.ui.Model;
import org.springframework.util.MultiValueMap;

/**
 * The page that asks before an {@link Irreversible} action. Its button sends the same input again, marked as confirmed.
 *
 * @param key message key of the action's name
 * @param subject name of the record that will change, if it has one
 * @param path where the input is sent
 * @param back where the user returns without confirming
 */
public record Confirmation(
        String key, @Nullable String subject, String path, String back, Map<String, List<String>> input) {

    public static final String PARAMETER = "_confirmed";
    static final String VIEW = "form/confirmation";
    static final String ATTRIBUTE = "confirmation";

    public Confirmation {
        input = new LinkedHashMap<>(input);
        input.keySet().removeAll(Set.of("_csrf", Idempotency.FIELD, PARAMETER));
    }

    /** The message key of the question that the user still has to answer for this input, if any. */
    public static Optional<String> pending(AnnotatedElement action, MultiValueMap<String, String> input) {
        return Optional.ofNullable(action.getAnnotation(Irreversible.class))
                .filter(it -> !"true".equals(input.getFirst(PARAMETER)))
                .filter(it -> it.field().isEmpty()
                        || input.getOrDefault(it.field(), List.of()).stream()
                                .map(String::strip)
                                .anyMatch(it.option()::equals))
                .map(Irreversible::value);
    }

    /** Fills the model and returns the view name. */
    public String show(Model model) {
        model.addAttribute(ATTRIBUTE, this);
        return VIEW;
    }
}
