package org.hito.finance.statement;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * A line in a funder's financial statement: one change of a contribution's balance.
 *
 * @param day for a share, it can be later than the day of its expense
 * @param amount the funder's part of the entry; negative where a share is reversed
 */
@Schema(name = "StatementLine")
public record StatementLine(LineKind kind, LocalDate day, BigDecimal amount, StatementEntry entry) {}
