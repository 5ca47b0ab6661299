package org.hito.results.base;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Remark;
import org.jspecify.annotations.Nullable;

/**
 * The stored result of counting a cluster's firms (its business base) in one uploaded extract of the mercantile
 * register.
 *
 * @param number the order of loading
 * @param participating the participants in the base when the extract was loaded
 * @param comparedWith the date of the preceding extract with the same codes and chambers
 * @param notRenewed the firms of the base that have not renewed their registration; null if the file did not say
 * @param ciiuRevision the revision of CIIU, the industry classification, that the file uses; null for an extract from
 *     before it was recorded, which counts as 4
 * @param comparedRevision the CIIU revision of the preceding extract
 * @param activeStatuses the file's own statuses that the user declared active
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
        String digest,
        @Nullable Integer notRenewed,
        @Nullable Integer ciiuRevision,
        @Nullable Integer comparedRevision,
        @Nullable String activeStatuses) {

    static final List<Integer> REVISIONS = List.of(3, 4, 5);

    /** The number of rows that datos.gov.co exports unless the request names a limit. */
    private static final int DEFAULT_EXPORT = 1_000;

    /** Why the numbers of this extract need care. */
    List<Remark> remarks() {
        List<Remark> remarks = new ArrayList<>();
        int revision = Objects.requireNonNullElse(ciiuRevision, ClusterScope.REVISION);
        if (revision != ClusterScope.REVISION) {
            remarks.add(Remark.of("CIIU_REVISION_DIFFERS", Message.of("base.warning.revision", label(revision))));
        }
        if (comparedRevision != null && comparedRevision != revision) {
            remarks.add(Remark.of(
                    "CIIU_REVISION_CHANGED",
                    Message.of("base.warning.revision-changed", label(revision), label(comparedRevision))));
        }
        if (rowsRead == DEFAULT_EXPORT) {
            remarks.add(Remark.of("EXPORT_CUT_OFF", Message.of("base.warning.cut-off")));
        }
        return remarks;
    }

    private static Message label(int revision) {
        return Message.of("base.revision." + revision);
    }

    ClusterScope scope() {
        return new ClusterScope(initiative, codes, chambers);
    }

    /** A number of firms as a fraction of the base, or null if the base is empty. */
    @Nullable
    BigDecimal shareOf(int some) {
        return share(some, firms);
    }

    static @Nullable BigDecimal share(int some, int firms) {
        return firms == 0 ? null : BigDecimal.valueOf(some).divide(BigDecimal.valueOf(firms), 6, RoundingMode.HALF_UP);
    }
}
