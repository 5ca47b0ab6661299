package org.hito.command;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Loads the record that a command acts on. One bean serves all commands with this subject type. A command that needs
 * something else implements this interface itself.
 */
public interface SubjectLoader<S> {

    /** Throws {@link org.hito.platform.problem.NotFound} if the record does not exist or the current user may not see it. */
    S find(Target target);

    /** Like {@link #find}, but locks the record until the command's transaction ends. */
    default S lock(Target target) {
        return find(target);
    }

    /** The path of the record's page, to which commands return by default. */
    String page(S subject);

    /** The record's name on form pages. */
    default @Nullable String title(S subject) {
        return null;
    }

    /** The initiative that owns the files uploaded in the record's forms. */
    default @Nullable UUID initiative(S subject) {
        return null;
    }
}
