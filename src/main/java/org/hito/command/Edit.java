package org.hito.command;

import org.hito.audit.ChangeLog;
import org.jspecify.annotations.Nullable;

/**
 * Marks a command whose form edits an existing record. The form carries a {@link FormVersion}, so that it is rejected if
 * somebody else has changed the record meanwhile. A form that is written by hand in a template, instead of in a form file,
 * needs {@link InlineEdit}.
 */
public interface Edit<S> {

    /** Where to find who last edited the record. Null if edits are not logged. */
    default @Nullable ChangeLog changes(S subject) {
        return null;
    }

    /** False while the form only proposes a first version, so that there is nothing to overwrite. */
    default boolean isStored(S subject) {
        return true;
    }
}
