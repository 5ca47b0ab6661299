package org.hito.creation.dossier;

import java.time.Instant;
import java.util.UUID;
import org.hito.initiative.Phase;

/**
 * A dossier as it was submitted to the council.
 *
 * @param item the matter with which it was submitted
 * @param content canonical JSON
 * @param sha256 hex, of the content
 */
public record FrozenDossier(
        UUID id, UUID initiative, Phase phase, int round, UUID item, String content, String sha256, Instant at) {

    public Submission submission() {
        return new Submission(id, initiative, phase, round, item);
    }
}
