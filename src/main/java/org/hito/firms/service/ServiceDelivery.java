package org.hito.firms.service;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A delivery of a service to a firm.
 *
 * @param line the service's line on that day
 * @param evidence ids of documents of the initiative
 * @param override the council's exception, if a free service was repeated
 * @param price what the firm must pay; null if nothing is due
 */
public record ServiceDelivery(
        UUID id,
        UUID service,
        String serviceName,
        UUID initiative,
        String initiativeName,
        UUID organisation,
        String firm,
        ServiceLine line,
        boolean free,
        LocalDate day,
        String notes,
        List<String> evidence,
        @Nullable UUID override,
        UUID recordedBy,
        Instant recordedAt,
        @Nullable Price price) {}
