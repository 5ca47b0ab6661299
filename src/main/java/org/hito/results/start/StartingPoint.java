package org.hito.results.start;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The baseline of one indicator for a project or action, with its date and source. */
public record StartingPoint(String indicator, BigDecimal value, LocalDate on, String source) {}
