package org.hito.results.indicator;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The frozen starting value of a series of measurements, with its date and source. */
public record Baseline(BigDecimal value, LocalDate on, String source) {}
