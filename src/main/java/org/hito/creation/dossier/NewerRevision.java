package org.hito.creation.dossier;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.Phase;

/**
 * An approved revision of the strategy that is in force instead of some answers of a dossier. It is no part of the dossier or its hash.
 *
 * @param phase that of the dossier
 * @param steps the ids of the forms whose answers it has replaced
 * @param url the path of its page
 */
@Schema(name = "NewerStrategyRevision")
public record NewerRevision(Phase phase, UUID id, int number, Instant approvedAt, List<String> steps, String url) {}
