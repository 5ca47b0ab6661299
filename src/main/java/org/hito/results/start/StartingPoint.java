package org.hito.results.start;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The value of one indicator before a project or an action of an annual plan starts, with its date and source. */
public record StartingPoint(String indicator, BigDecimal value, LocalDate on, String source) {}
