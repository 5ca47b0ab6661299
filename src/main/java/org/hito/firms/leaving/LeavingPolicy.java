package org.hito.firms.leaving;

import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hito.firms.leaving.EngagementSignal.Kind;

/**
 * Decides whether a firm is likely to leave: it has received nothing for a year, declined twice or is dissatisfied (Hito's
 * own rule).
 */
final class LeavingPolicy {

    private static final int YEARS = 1;
    private static final int REFUSALS = 2;

    private LeavingPolicy() {}

    /**
     * @param since when the firm joined
     * @param events that firm's signals
     * @return each reason with its date: that of the last benefit, the last declined offer or the last rating
     */
    static Map<LeavingReason, LocalDate> reasons(
            LocalDate since, Collection<EngagementSignal> events, LocalDate today) {
        Map<LeavingReason, LocalDate> reasons = new LinkedHashMap<>();
        LocalDate last = last(events, Kind.GOT)
                .map(EngagementSignal::day)
                .filter(since::isBefore)
                .orElse(since);
        if (!last.plusYears(YEARS).isAfter(today)) {
            reasons.put(LeavingReason.NOTHING_FOR_LONG, last);
        }
        if (events.stream().filter(it -> it.kind() == Kind.SAID_NO).count() >= REFUSALS) {
            last(events, Kind.SAID_NO).ifPresent(it -> reasons.put(LeavingReason.SAID_NO, it.day()));
        }
        last(events, Kind.CONTENT, Kind.DISCONTENT)
                .filter(it -> it.kind() == Kind.DISCONTENT)
                .ifPresent(it -> reasons.put(LeavingReason.DISCONTENT, it.day()));
        return reasons;
    }

    private static Optional<EngagementSignal> last(Collection<EngagementSignal> events, Kind... kinds) {
        return events.stream()
                .filter(it -> List.of(kinds).contains(it.kind()))
                .max(Comparator.comparing(EngagementSignal::day));
    }
}
