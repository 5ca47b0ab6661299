package org.hito.command;

import org.jspecify.annotations.Nullable;

/**
 * A command that takes a few input fields. They are embedded in another page, so it has no form page of its own.
 *
 * @param <I> a record that is read from the JSON body, or from the page's parameters of the same names
 */
public interface InputCommand<S, I, R> extends Command<S, R> {

    /** Reads the fields through the check, calls {@link InputCheck#validate}, and then applies the effect. */
    R execute(S subject, I input, InputCheck check);

    /** Builds the input where the page's fields differ from the API's. Null binds the parameters by name. */
    default @Nullable I fromPage(Target target) {
        return null;
    }

    /** Keeps what a page has sent as a draft. It runs before the command and outside its transaction, so a refusal loses nothing. */
    default void saveDraft(Target target) {}
}
