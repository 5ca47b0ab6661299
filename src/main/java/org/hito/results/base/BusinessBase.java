package org.hito.results.base;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The business base by one extract, with today's participants. The numbers are null until an extract is loaded.
 *
 * @param participating the participants that are in the base
 * @param participants all participating firms
 * @param outdated whether the codes or chambers have changed since the extract was counted
 * @param outside the participants that are not in the base; only for the team and auditors
 */
public record BusinessBase(
        @Nullable Integer firms,
        @Nullable Integer participating,
        @Schema(description = "`participating` divided by `firms`, from 0 to 1.") @Nullable BigDecimal share,
        @Nullable LocalDate asOf,
        @Nullable Integer newFirms,
        @Nullable Integer closedFirms,
        int participants,
        ClusterScope scope,
        boolean outdated,
        List<FirmOutsideBase> outside,
        List<RegisterExtract> extracts) {

    public record FirmOutsideBase(UUID organisation, String name, OutsideReason reason) {}

    /** Why a participant is not in the base. */
    public enum OutsideReason {
        CANCELLED,
        NO_NIT,
        NOT_LISTED
    }
}
