package org.hito.annulment;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Why and when a record was annulled.
 *
 * @param id of the annulled record
 * @param title of a record whose row was deleted, or null
 * @param replacedBy the record that corrects it, or null
 */
public record Annulment(
        String type,
        UUID id,
        @Nullable UUID initiative,
        @Nullable String title,
        String grounds,
        @Nullable UUID replacedBy,
        UUID person,
        Instant at) {}
