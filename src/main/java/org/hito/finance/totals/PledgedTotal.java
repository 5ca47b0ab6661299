package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.List;
import org.hito.finance.contribution.Contribution;
import org.jspecify.annotations.Nullable;

/**
 * All that was pledged to an initiative and its projects in one currency, in cash and in kind.
 *
 * @param amount null if it has only one contributor, because it is then that one's pledge
 * @param since the year of the first pledge
 */
public record PledgedTotal(@Nullable BigDecimal amount, String currency, int since) {

    /** @param pledges at least one, all in one currency */
    static PledgedTotal of(List<Contribution> pledges) {
        long contributors =
                pledges.stream().map(Contribution::organisation).distinct().count();
        return new PledgedTotal(
                contributors > 1 ? ContributionSum.of(pledges).promised() : null,
                pledges.get(0).currency(),
                pledges.stream().mapToInt(it -> it.day().getYear()).min().orElseThrow());
    }
}
