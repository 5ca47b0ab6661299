package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The value of an indicator on a date.
 *
 * @param series the number of the indicator's series; only values of one series are comparable
 * @param evidence the supporting documents
 * @param corrects the wrong measurement that this one replaces, or null
 */
public record Measurement(
        UUID id,
        UUID indicator,
        int series,
        BigDecimal value,
        LocalDate on,
        String source,
        List<String> evidence,
        UUID recordedBy,
        Instant recordedAt,
        @Nullable UUID corrects) {

    /** The record type in the API. */
    public static final String TYPE = "measurement";
}
