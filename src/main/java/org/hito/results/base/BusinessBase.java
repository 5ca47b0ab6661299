package org.hito.results.base;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's business base (all its firms) according to one extract of the mercantile register, compared with today's
 * participants. The numbers are null until an extract is loaded.
 *
 * @param participating the participants that are in the base
 * @param participants all participating firms
 * @param outdated whether the codes or chambers have changed since the extract was counted
 * @param outside the participants that are not in the base; only for the team and auditors
 * @param notRenewed the part of {@code firms} that has not renewed its registration; null if the extract does not say
 * @param participantsNotRenewed the participants among those; only for the team and auditors
 * @param importId only in the response to an upload
 */
public record BusinessBase(
        @Nullable Integer firms,
        @Nullable Integer participating,

        @Schema(description = "`participating` divided by `firms`, from 0 to 1.") @Nullable
        BigDecimal share,

        @Nullable LocalDate asOf,
        @Nullable Integer newFirms,
        @Nullable Integer closedFirms,
        int participants,
        ClusterScope scope,
        boolean outdated,
        List<FirmOutsideBase> outside,
        List<RegisterExtract> extracts,
        @Nullable Integer notRenewed,
        List<FirmNotRenewed> participantsNotRenewed,
        @Nullable Integer ciiuRevision,
        List<ImportWarning> warnings,

        @JsonProperty("import") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        UUID importId) {

    static BusinessBase withoutExtract(int participants, ClusterScope scope, List<RegisterExtract> extracts) {
        return new BusinessBase(
                null,
                null,
                null,
                null,
                null,
                null,
                participants,
                scope,
                false,
                List.of(),
                extracts,
                null,
                List.of(),
                null,
                List.of(),
                null);
    }

    /** The response to an upload. */
    BusinessBase loaded(UUID id) {
        return new BusinessBase(
                firms,
                participating,
                share,
                asOf,
                newFirms,
                closedFirms,
                participants,
                scope,
                outdated,
                outside,
                extracts,
                notRenewed,
                participantsNotRenewed,
                ciiuRevision,
                warnings,
                id);
    }

    public record FirmNotRenewed(UUID organisation, String name) {}

    public record FirmOutsideBase(UUID organisation, String name, OutsideReason reason) {}

    /** Why a participant is not in the base. */
    public enum OutsideReason {
        CANCELLED,
        NO_NIT,
        NOT_LISTED
    }
}
