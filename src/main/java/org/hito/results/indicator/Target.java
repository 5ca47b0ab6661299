package org.hito.results.indicator;

import java.math.BigDecimal;
import java.time.LocalDate;

/** A value that an indicator should reach by a date. */
public record Target(BigDecimal value, LocalDate by) {}
