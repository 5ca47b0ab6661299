package org.hito.firms.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.hito.firms.leaving.EngagementSignal.Kind;
import org.junit.jupiter.api.Test;

class LeavingPolicyTest {

    private static final LocalDate TODAY = LocalDate.of(2027, 3, 1);
    private static final LocalDate LONG_AGO = TODAY.minusYears(3);
    private static final UUID FIRM = UUID.randomUUID();

    @Test
    void aRecentlyServedOrNewlyJoinedFirmIsNotAtRisk() {
        assertThat(reasons(LONG_AGO, event(Kind.GOT, TODAY.minusMonths(11)))).isEmpty();
        assertThat(reasons(TODAY.minusMonths(2))).isEmpty();
    }

    @Test
    void aFirmUnservedForAYearIsAtRiskSinceItsLastBenefit() {
        LocalDate last = TODAY.minusYears(1);

        assertThat(reasons(LONG_AGO, event(Kind.GOT, last), event(Kind.GOT, last.minusYears(1))))
                .containsExactly(Map.entry(LeavingReason.NOTHING_FOR_LONG, last));
        assertThat(reasons(last)).containsExactly(Map.entry(LeavingReason.NOTHING_FOR_LONG, last));
    }

    @Test
    void decliningTwiceIsARiskButDecliningOnceIsNot() {
        EngagementSignal first = event(Kind.SAID_NO, TODAY.minusMonths(5));
        EngagementSignal second = event(Kind.SAID_NO, TODAY.minusMonths(1));

        assertThat(reasons(TODAY.minusMonths(6), first)).isEmpty();
        assertThat(reasons(TODAY.minusMonths(6), second, first))
                .containsExactly(Map.entry(LeavingReason.SAID_NO, second.day()));
    }

    @Test
    void onlyTheLatestSatisfactionSignalCounts() {
        EngagementSignal bad = event(Kind.DISCONTENT, TODAY.minusMonths(3));

        assertThat(reasons(TODAY.minusMonths(6), bad)).containsOnlyKeys(LeavingReason.DISCONTENT);
        assertThat(reasons(TODAY.minusMonths(6), bad, event(Kind.CONTENT, TODAY)))
                .isEmpty();
    }

    private static Map<LeavingReason, LocalDate> reasons(LocalDate since, EngagementSignal... events) {
        return LeavingPolicy.reasons(since, Arrays.asList(events), TODAY);
    }

    private static EngagementSignal event(Kind kind, LocalDate day) {
        return new EngagementSignal(FIRM, kind, day);
    }
}
