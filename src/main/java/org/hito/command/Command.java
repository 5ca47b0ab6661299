package org.hito.command;

import java.util.List;
import org.hito.platform.Permission;
import org.jspecify.annotations.Nullable;

/**
 * A change that a user or a program can request. Implement {@link ButtonCommand}, {@link InputCommand} or the workflow
 * module's {@code FormCommand}, and annotate the class with {@link CommandRoute}.
 *
 * <p>{@link Commands} runs these steps in one transaction: load and lock the subject, check the permission, validate the
 * input, check the precondition, apply the effect.
 *
 * @param <S> the subject: the record that the command acts on, or {@link None}
 * @param <R> the result, which the API returns through its {@link ApiView} if it has one. With {@link None}, the API
 *     returns the changed subject.
 */
public interface Command<S, R> {

    /** Whether the current user may run the command. Buttons, {@code may} and the routes all use this answer. */
    Permission permission(S subject);

    /** Like {@link #permission}, for conditions that are reported only after the input has been found valid. */
    default Permission precondition(S subject) {
        return Permission.granted();
    }

    /** False if an {@link Irreversible} button or input command would lose nothing now, so that its page does not ask. */
    default boolean needsConfirmation(S subject) {
        return true;
    }

    /** Sentences about this subject and input that the confirmation of an {@link Irreversible} command adds to its general effect. */
    default List<String> consequences(S subject, Target target) {
        return List.of();
    }

    /** Where the browser goes after success. The standard redirect follows from the {@link CommandRoute}. */
    default Redirect redirect(S subject, R result, Redirect standard) {
        return standard;
    }

    /** The API path of what the command created, for the {@code Location} header. */
    default @Nullable String location(R result) {
        return null;
    }
}
