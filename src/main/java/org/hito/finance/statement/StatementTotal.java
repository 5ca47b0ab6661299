package org.hito.finance.statement;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;

/** The totals of a funder's financial statement in one currency: the sums of the {@link StatementAccount} fields of the same names. */
@Schema(name = "StatementTotal")
public record StatementTotal(
        String currency,
        BigDecimal pledged,
        BigDecimal writtenOff,
        BigDecimal lapsed,
        BigDecimal outstanding,
        BigDecimal openingBalance,
        BigDecimal received,
        BigDecimal spent,
        BigDecimal spentByProjects,
        BigDecimal settledAtClosure,
        BigDecimal balance) {

    /** Direct and shared. */
    public BigDecimal expenses() {
        return spent.add(spentByProjects);
    }
}
