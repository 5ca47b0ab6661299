package org.hito.command;

import org.hito.audit.ChangeLog;
import org.jspecify.annotations.Nullable;

/**
 * A command whose form edits an existing record. The form carries a {@link FormVersion}, and a stale one is not saved. This is all
 * that a form command needs. A hand-written form needs {@link InlineEdit}.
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
