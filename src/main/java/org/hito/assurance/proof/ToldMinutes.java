package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.council.minutes.Minutes;
import org.jspecify.annotations.Nullable;

/**
 * Minutes that belong to a proof; their words are read when they are written.
 *
 * @param checkpoint as they print it, or null
 */
record ToldMinutes(UUID id, UUID body, @Nullable String checkpoint, boolean hasAnnex) {

    static ToldMinutes of(Minutes minutes) {
        return new ToldMinutes(
                minutes.id(),
                minutes.body(),
                minutes.checkpoint(),
                !minutes.spanish().annex().isEmpty());
    }
}
