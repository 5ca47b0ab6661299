package org.hito.finance.totals;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.finance.contribution.Contribution;

/** Assigns a pledge to the calendar year in which it is due. */
final class PledgeYears {

    private PledgeYears() {}

    /**
     * What counts as pledged, by year. Rescheduling moves only the outstanding part: what was received before the new year counts in
     * the year of its receipt, or in the first year due if it came earlier.
     *
     * @param receipts the sums of this pledge's receipts
     */
    static Map<Integer, BigDecimal> of(Contribution pledge, List<MovementSum> receipts) {
        int due = pledge.expectedOn().getYear();
        int firstDue = pledge.firstDue() == null ? due : pledge.firstDue().getYear();
        Map<Integer, BigDecimal> years = new HashMap<>(Map.of(due, pledge.pledged()));
        for (MovementSum it : receipts) {
            int year = Math.max(it.year(), firstDue);
            if (year < due) {
                years.merge(year, it.amount(), BigDecimal::add);
                years.merge(due, it.amount().negate(), BigDecimal::add);
            }
        }
        return years;
    }
}
