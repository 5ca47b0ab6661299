package org.hito.creation.dossier;

import java.util.UUID;
import org.hito.initiative.Phase;

/**
 * A reference to a submitted dossier without its content, for long lists.
 *
 * @param id of the dossier
 * @param item the matter with which it was submitted
 */
public record Submission(UUID id, UUID initiative, Phase phase, int round, UUID item) {}
