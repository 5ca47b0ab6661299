package org.hito.firms.service;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request for the council's exception that lets a firm receive a second free service in the same category.
 *
 * @param earlier the delivery that blocks it
 * @param item the council's matter
 * @param round the round that decided it
 * @param delivery the delivery that used the exception
 */
public record ServiceOverride(
        UUID id,
        UUID service,
        String serviceName,
        UUID initiative,
        String initiativeName,
        UUID organisation,
        String firm,
        ServiceLine line,
        UUID earlier,
        UUID item,
        String grounds,
        Status status,
        UUID requestedBy,
        Instant requestedAt,
        @Nullable UUID round,
        @Nullable Instant decidedAt,
        @Nullable UUID delivery) {

    public enum Status {
        PENDING,
        GRANTED,
        REFUSED
    }
}
