package org.hito.operation.outreach;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

/**
 * A message that an initiative communicated to an audience.
 *
 * @param reach how many people it reached
 * @param material ids of documents, such as a brochure, recording or press cutting
 */
public record Communication(
        UUID id,
        UUID initiative,
        PublicAudience audience,
        List<Means> means,
        String told,
        LocalDate onDay,
        int reach,
        List<String> material,
        UUID recordedBy,
        Instant recordedAt) {}
