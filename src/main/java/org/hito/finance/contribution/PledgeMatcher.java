package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.hito.platform.text.NameNormaliser;

/**
 * Decides which pledge of phase I each cash row of phase III replaces. A row replaces at most one pledge, and a pledge is
 * replaced at most once. A row replaces the pledge that it was carried from. Otherwise the same purpose decides first, then
 * the nearest amount, and then the order of the lists.
 *
 * @param fits whether the row (its second argument) can replace the pledge at all
 */
public record PledgeMatcher<T>(Function<T, String> purpose, Function<T, BigDecimal> amount, BiPredicate<T, T> fits) {

    /** @param guessed whether neither the purposes nor the amounts agree */
    public record Match<T>(T pledge, T row, boolean guessed) {}

    private enum Wording {
        CARRIED,
        SAME,
        /** A row's purpose has less room than a commitment's description, so it may be only its first words. */
        SHORTENED,
        OTHER
    }

    private record Candidate(int pledge, int row, Wording wording, BigDecimal difference) {}

    public List<Match<T>> match(List<T> pledges, List<T> rows) {
        return match(pledges, rows, (pledge, row) -> false);
    }

    /** @param carried whether the row (its second argument) was carried from the pledge */
    public List<Match<T>> match(List<T> pledges, List<T> rows, BiPredicate<T, T> carried) {
        List<Match<T>> matches = new ArrayList<>();
        BitSet usedPledges = new BitSet();
        BitSet usedRows = new BitSet();
        for (Candidate it : bestFirst(pledges, rows, carried)) {
            if (!usedPledges.get(it.pledge()) && !usedRows.get(it.row())) {
                usedPledges.set(it.pledge());
                usedRows.set(it.row());
                boolean guessed =
                        it.wording() == Wording.OTHER && it.difference().signum() != 0;
                matches.add(new Match<>(pledges.get(it.pledge()), rows.get(it.row()), guessed));
            }
        }
        return matches;
    }

    private List<Candidate> bestFirst(List<T> pledges, List<T> rows, BiPredicate<T, T> carried) {
        List<String> pledgePurposes = purposes(pledges);
        List<String> rowPurposes = purposes(rows);
        List<Candidate> candidates = new ArrayList<>();
        for (int p = 0; p < pledges.size(); p++) {
            for (int r = 0; r < rows.size(); r++) {
                if (fits.test(pledges.get(p), rows.get(r))) {
                    BigDecimal difference = amount.apply(pledges.get(p)).subtract(amount.apply(rows.get(r)));
                    Wording wording = carried.test(pledges.get(p), rows.get(r))
                            ? Wording.CARRIED
                            : wording(pledgePurposes.get(p), rowPurposes.get(r));
                    candidates.add(new Candidate(p, r, wording, difference.abs()));
                }
            }
        }
        candidates.sort(Comparator.comparing(Candidate::wording).thenComparing(Candidate::difference));
        return candidates;
    }

    private List<String> purposes(List<T> items) {
        return items.stream().map(purpose).map(NameNormaliser::of).toList();
    }

    private static Wording wording(String ofPledge, String ofRow) {
        if (ofPledge.equals(ofRow)) {
            return Wording.SAME;
        }
        return ofPledge.startsWith(ofRow + " ") ? Wording.SHORTENED : Wording.OTHER;
    }
}
