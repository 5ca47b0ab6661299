package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;

/** The budgets of approved annual plans. The operation module owns the plans and implements this interface. */
public interface ApprovedBudgets {

    /** In pesos, by initiative. One without an approved plan for that year, or whose plan names no amount, is left out. */
    Map<UUID, BigDecimal> of(Collection<UUID> initiatives, int year);
}
