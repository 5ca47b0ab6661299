package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

/** One firm's value of an indicator on a date. Of two values for the same date, the one recorded later counts. */
public record FirmValue(
        UUID id,
        UUID indicator,
        UUID organisation,
        BigDecimal value,
        LocalDate on,
        String source,
        UUID recordedBy,
        Instant recordedAt) {}
