package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form data for recording a measurement.
 *
 * @param corrects the id of the measurement to correct; null or the option "none" for a new one
 */
public record RecordMeasurementForm(
        LocalDate day,
        BigDecimal value,
        String source,
        @Nullable List<String> evidence,
        @Nullable String corrects) {}
