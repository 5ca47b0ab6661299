package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.council.minutes.Minutes;
import org.jspecify.annotations.Nullable;

/**
 * Meeting minutes included in a proof (a ZIP file that auditors verify offline). Their text is loaded only when it is
 * written.
 *
 * @param checkpoint the checkpoint as printed in the minutes, or null
 */
record ProofMinutes(UUID id, UUID body, @Nullable String checkpoint, boolean hasAnnex) {

    static ProofMinutes of(Minutes minutes) {
        return new ProofMinutes(
                minutes.id(),
                minutes.body(),
                minutes.checkpoint(),
                !minutes.spanish().annex().isEmpty());
    }
}
