package org.hito.council.session;

import org.jspecify.annotations.Nullable;

/**
 * The formal facts that the minutes state about a session.
 *
 * @param type null if it was not recorded
 * @param agendaApproved false if no approval was recorded
 */
public record Formalities(@Nullable SessionType type, boolean agendaApproved) {

    static final Formalities NONE = new Formalities(null, false);

    @Nullable
    String typeName() {
        return type == null ? null : type.name();
    }
}
