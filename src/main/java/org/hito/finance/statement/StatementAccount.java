package org.hito.finance.statement;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.contribution.InKind;
import org.jspecify.annotations.Nullable;

/**
 * The amounts of one contribution in a funder's financial statement: pledged, received, spent and left in the period.
 *
 * @param inKind null for cash
 * @param pledged without the part that was written off by the end of the period
 * @param lapsed pledged but not received when its project or initiative ended
 * @param outstanding pledged and still expected at the end of the period
 * @param settledAtClosure the cash that was returned or handed over in the period, when its initiative closed
 * @param balance openingBalance + received - spent - spentByProjects - settledAtClosure
 */
@Schema(name = "StatementContribution")
public record StatementAccount(
        UUID id,
        UUID initiative,
        @Nullable UUID project,
        String purpose,
        @Nullable InKind inKind,
        LocalDate pledgedOn,
        boolean signed,
        @Nullable LocalDate validUntil,
        List<String> evidence,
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
        BigDecimal balance,
        List<StatementLine> lines) {}
