package org.hito.results.base;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The count of one extract of the mercantile register.
 *
 * @param number the order of loading
 * @param participating the participants in the base when the extract was loaded
 * @param comparedWith the date of the preceding extract with the same codes and chambers
 * @param digest the SHA-256 hash of the stored tax ids
 */
public record RegisterExtract(
        UUID id,
        UUID initiative,
        int number,
        LocalDate asOf,
        String source,
        String codes,
        String chambers,
        int chambersCounted,
        int rowsRead,
        int rowsWithoutNit,
        int rowsWithoutCode,
        int rowsOtherStatus,
        int firms,
        int participating,
        @Nullable LocalDate comparedWith,
        @Nullable Integer newFirms,
        @Nullable Integer closedFirms,
        boolean withdrawn,
        String digest) {

    ClusterScope scope() {
        return new ClusterScope(initiative, codes, chambers);
    }

    /** A number of firms as a fraction of the base, or null if the base is empty. */
    @Nullable
    BigDecimal shareOf(int some) {
        return firms == 0 ? null : BigDecimal.valueOf(some).divide(BigDecimal.valueOf(firms), 6, RoundingMode.HALF_UP);
    }
}
