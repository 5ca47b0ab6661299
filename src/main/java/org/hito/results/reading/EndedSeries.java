package org.hito.results.reading;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.hito.results.measurement.Measurement;

/**
 * The final status of an indicator under an earlier baseline. It is shown after the baseline has been replaced, so that
 * the results against the old targets remain visible.
 *
 * @param last its last measurement
 * @param expected the expected value on that measurement's date
 * @param replacedOn the date on which the new baseline took over
 */
public record EndedSeries(Measurement last, BigDecimal expected, Reading reading, LocalDate replacedOn) {}
