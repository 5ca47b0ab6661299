package org.hito.council.round;

import java.time.LocalDate;
import java.util.UUID;

/**
 * A condition that a decision has set, in its present state.
 *
 * @param due the date that applies now, which may be later than the one that was voted
 */
public record DecidedCondition(UUID id, String text, LocalDate due, ConditionStatus status) {}
