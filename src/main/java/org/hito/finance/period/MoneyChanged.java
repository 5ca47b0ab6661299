package org.hito.finance.period;

import java.time.LocalDate;
import java.util.UUID;

/**
 * Published in the transaction of every change to an initiative's money, before the change is stored.
 *
 * @param from the first day whose figures may change
 */
public record MoneyChanged(UUID initiative, LocalDate from) {}
