package org.hito.firms.deal;

import org.jspecify.annotations.Nullable;

/**
 * The form data for correcting the record that two parties at a firm event agreed to follow up. For a removal,
 * everything except the action and the reason is null.
 */
record CorrectContactForm(
        Action action,
        @Nullable String firm,
        @Nullable String other,
        @Nullable String agreed,
        String grounds) {

    enum Action {
        CORRECT,
        REMOVE
    }
}
