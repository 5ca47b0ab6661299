package org.hito.finance.totals;

import java.math.BigDecimal;

/**
 * All that was pledged to an initiative and its projects in one currency, in cash and in kind.
 *
 * @param since the year of the first pledge
 */
public record PledgedTotal(BigDecimal amount, String currency, int since) {}
