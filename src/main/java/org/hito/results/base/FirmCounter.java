package org.hito.results.base;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.hito.platform.colombia.ActivityClasses;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;

/**
 * Counts a cluster's firms in a mercantile register extract. A tax id counts once if one of its rows is active, has an
 * industry code of the cluster and belongs to one of its chambers.
 */
final class FirmCounter implements Consumer<RegisterRow> {

    private static final int MAX_MATCHES = 1_000_000;
    private static final int MAX_CHAMBERS = 100;

    /** A registration must be renewed in the first three months of each year. */
    private static final int RENEWAL_MONTHS = 3;

    /** A match is stored as its tax id times this, plus its renewal. Sorting then puts a firm's best renewal last. */
    private static final int RENEWALS = 3;

    private static final int UNKNOWN = 0;
    private static final int LAPSED = 1;
    private static final int RENEWED = 2;

    /**
     * @param nits sorted, without check digits
     * @param lapsed those of the tax ids that have not renewed; null if no row has a year of renewal
     * @param cancelled participants with a cancelled row and no active one, whatever their code and chamber
     * @param chambers the number of chambers among the counted rows
     */
    record Count(
            long[] nits,
            long @Nullable [] lapsed,
            long[] cancelled,
            int chambers,
            int rows,
            int withoutNit,
            int withoutCode,
            int otherStatus) {}

    private final List<String> codes;
    private final ChamberFilter chambers;
    private final Set<Long> participants;
    private final int yearDue;
    private final Map<Long, Boolean> activeByParticipant = new HashMap<>();
    private final Set<String> chambersCounted = new HashSet<>();
    private long[] matched = new long[1024];
    private boolean hasRenewals;
    private int matches;
    private int rows;
    private int withoutNit;
    private int withoutCode;
    private int otherStatus;

    FirmCounter(ClusterScope scope, Set<Long> participants, LocalDate asOf) {
        this.codes = ActivityCodes.split(scope.codes()).stream()
                .flatMap(ActivityClasses::selectedBy)
                .toList();
        this.chambers = new ChamberFilter(scope);
        this.participants = participants;
        this.yearDue = asOf.minusMonths(RENEWAL_MONTHS).getYear();
    }

    static long number(TaxId nit) {
        return Long.parseLong(nit.digits());
    }

    @Override
    public void accept(RegisterRow row) {
        rows++;
        hasRenewals |= row.renewed() != null;
        boolean inRegion = chambers.includes(row.chamber());
        Long nit = row.nit();
        if (nit == null) {
            withoutNit++;
        } else if (row.status() == RegistrationStatus.OTHER) {
            otherStatus++;
        } else {
            classify(nit, inRegion, row);
        }
    }

    private void classify(long nit, boolean inRegion, RegisterRow row) {
        boolean active = row.status() == RegistrationStatus.ACTIVE;
        if (row.status() != RegistrationStatus.MOVED && participants.contains(nit)) {
            activeByParticipant.merge(nit, active, Boolean::logicalOr);
        }
        String code = row.code();
        if (code == null) {
            withoutCode++;
        } else if (active && inRegion && codes.stream().anyMatch(code::startsWith)) {
            count(nit, row);
        }
    }

    private void count(long nit, RegisterRow row) {
        if (matches == MAX_MATCHES) {
            throw new TooLarge("problem.extract-too-many", MAX_MATCHES);
        }
        if (matches == matched.length) {
            matched = Arrays.copyOf(matched, matches * 2);
        }
        matched[matches++] = nit * RENEWALS + renewal(row.renewed());
        String chamber = NameNormaliser.of(row.chamber());
        if (!chamber.isEmpty() && chambersCounted.size() < MAX_CHAMBERS) {
            chambersCounted.add(chamber);
        }
    }

    private int renewal(@Nullable Integer year) {
        if (year == null) {
            return UNKNOWN;
        }
        return year < yearDue ? LAPSED : RENEWED;
    }

    /** Rejects a file in which nothing could have counted, because its zero would look like a result. */
    Count result() {
        if (rows == 0) {
            throw new BadInput("problem.sheet-no-lines");
        }
        if (rows == withoutNit + withoutCode + otherStatus) {
            throw new BadInput("problem.extract-unusable", withoutNit, withoutCode, otherStatus);
        }
        chambers.requireAllFound();
        long[] cancelled = activeByParticipant.entrySet().stream()
                .filter(it -> !it.getValue())
                .mapToLong(Map.Entry::getKey)
                .sorted()
                .toArray();
        Arrays.sort(matched, 0, matches);
        return new Count(
                nits(match -> true),
                hasRenewals ? nits(match -> match % RENEWALS == LAPSED) : null,
                cancelled,
                chambersCounted.size(),
                rows,
                withoutNit,
                withoutCode,
                otherStatus);
    }

    /** The tax ids whose last match meets a condition. Collecting a stream would take three times the memory. */
    private long[] nits(LongPredicate condition) {
        IntPredicate wanted = it -> (it == matches - 1 || matched[it] / RENEWALS != matched[it + 1] / RENEWALS)
                && condition.test(matched[it]);
        long[] nits = new long[(int) IntStream.range(0, matches).filter(wanted).count()];
        int next = 0;
        for (int match = 0; match < matches; match++) {
            if (wanted.test(match)) {
                nits[next++] = matched[match] / RENEWALS;
            }
        }
        return nits;
    }
}
