package org.hito.results.start;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * An indicator as a project or plan refers to it.
 *
 * @param value its value before the work starts; null if none was given
 * @param on the date of that value
 * @param source the source of that value
 */
public record NamedIndicator(String name, @Nullable BigDecimal value, LocalDate on, String source) {}
