package org.hito.form;

import java.util.Optional;

/** Looks up translations of a form's texts, by the keys documented in {@code src/docs/reference/forms.md}. */
@FunctionalInterface
public interface FormTexts {
    Optional<String> text(String key);
}
