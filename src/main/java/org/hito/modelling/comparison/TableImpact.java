package org.hito.modelling.comparison;

import java.time.LocalDate;
import java.util.List;

/**
 * How a changed decision table would have decided past cases.
 *
 * @param replayed the number of recorded evaluations that were run again
 * @param different how many of them have another result
 * @param cases the newest of those that the reader may see
 */
public record TableImpact(String file, int replayed, int different, List<ReplayedCase> cases) {

    /**
     * @param path the page of the audit entry
     * @param before the results that only the active table gives
     * @param after the results that only the proposed table gives
     */
    public record ReplayedCase(
            String initiative, LocalDate date, String summary, String path, List<String> before, List<String> after) {}
}
