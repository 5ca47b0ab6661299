package org.hito.results.measurement;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The form data of a measurement, including the indicator that it belongs to.
 *
 * @param source null for the indicator's usual source
 */
record RecordInitiativeMeasurementForm(
        UUID indicator,
        BigDecimal value,
        LocalDate day,
        @Nullable String source,
        @Nullable List<String> evidence) {}
