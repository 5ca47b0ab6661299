package org.hito.results.base;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.hito.form.activity.ActivityCodes;
import org.hito.platform.BadInput;
import org.hito.platform.PlainName;
import org.hito.platform.TaxId;
import org.hito.platform.TooLarge;

/** Counts a tax id once if one of its rows is active, has a code of the cluster and belongs to one of its chambers. */
final class FirmCounter implements Consumer<Function<ExtractColumn, String>> {

    private static final int MAX_MATCHES = 1_000_000;
    private static final int MAX_CHAMBERS = 100;
    private static final Pattern ACTIVE = Pattern.compile("(matricula )?(activ[aoe]|vigente)\\b.*");

    /**
     * @param nits sorted, without check digits
     * @param cancelled participants with a cancelled row and no active one, whatever their code and chamber
     * @param chambers the number of chambers among the counted rows
     */
    record Count(
            long[] nits, long[] cancelled, int chambers, int rows, int withoutNit, int withoutCode, int otherStatus) {}

    private final ClusterScope scope;
    private final List<String> codes;
    private final List<String> chambers;
    private final Set<Long> participants;
    private final LongStream.Builder nits = LongStream.builder();
    private final Map<Long, Boolean> activeByParticipant = new HashMap<>();
    private final Set<String> chambersCounted = new HashSet<>();
    private boolean chamberFound;
    private int matches;
    private int rows;
    private int withoutNit;
    private int withoutCode;
    private int otherStatus;

    FirmCounter(ClusterScope scope, Set<Long> participants) {
        this.scope = scope;
        this.codes = ActivityCodes.split(scope.codes());
        this.chambers = scope.chamberWords();
        this.participants = participants;
    }

    static long number(TaxId nit) {
        return Long.parseLong(nit.digits());
    }

    Set<ExtractColumn> requiredColumns() {
        return chambers.isEmpty()
                ? EnumSet.complementOf(EnumSet.of(ExtractColumn.CHAMBER))
                : EnumSet.allOf(ExtractColumn.class);
    }

    @Override
    public void accept(Function<ExtractColumn, String> row) {
        rows++;
        Optional<Long> nit = TaxId.read(row.apply(ExtractColumn.NIT)).map(it -> number(it.taxId()));
        String status = PlainName.of(row.apply(ExtractColumn.STATUS));
        boolean active = ACTIVE.matcher(status).matches();
        if (nit.isEmpty()) {
            withoutNit++;
        } else if (active || status.contains("cancel")) {
            nit.filter(participants::contains)
                    .ifPresent(it -> activeByParticipant.merge(it, active, Boolean::logicalOr));
            classify(nit.get(), active, row);
        } else {
            otherStatus++;
        }
    }

    private void classify(long nit, boolean active, Function<ExtractColumn, String> row) {
        String chamber = " " + PlainName.of(row.apply(ExtractColumn.CHAMBER)) + " ";
        boolean inRegion = chambers.isEmpty() || chambers.stream().anyMatch(it -> chamber.contains(" " + it + " "));
        chamberFound |= inRegion;
        Optional<String> code = ActivityCodes.classOf(row.apply(ExtractColumn.ACTIVITY));
        if (code.isEmpty()) {
            withoutCode++;
        } else if (active && inRegion && codes.stream().anyMatch(code.get()::startsWith)) {
            count(nit, chamber);
        }
    }

    private void count(long nit, String chamber) {
        if (++matches > MAX_MATCHES) {
            throw new TooLarge("problem.extract-too-many", MAX_MATCHES);
        }
        nits.add(nit);
        if (!chamber.isBlank() && chambersCounted.size() < MAX_CHAMBERS) {
            chambersCounted.add(chamber);
        }
    }

    /** Rejects a file in which nothing could have counted, because its zero would look like a result. */
    Count result() {
        if (rows == 0) {
            throw new BadInput("problem.sheet-no-lines");
        }
        if (rows == withoutNit + withoutCode + otherStatus) {
            throw new BadInput("problem.extract-unusable", withoutNit, withoutCode, otherStatus);
        }
        if (!chamberFound) {
            throw new BadInput("problem.extract-no-chamber", scope.chambers());
        }
        long[] cancelled = activeByParticipant.entrySet().stream()
                .filter(it -> !it.getValue())
                .mapToLong(Map.Entry::getKey)
                .sorted()
                .toArray();
        long[] sorted = nits.build().sorted().toArray();
        // LongStream.distinct would box every number.
        long[] distinct = IntStream.range(0, sorted.length)
                .filter(it -> it == 0 || sorted[it] != sorted[it - 1])
                .mapToLong(it -> sorted[it])
                .toArray();
        return new Count(distinct, cancelled, chambersCounted.size(), rows, withoutNit, withoutCode, otherStatus);
    }
}
