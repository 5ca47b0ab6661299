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
    void a_firm_that_got_something_within_the_year_or_has_just_joined_stays() {
        assertThat(reasons(LONG_AGO, event(Kind.GOT, TODAY.minusMonths(11)))).isEmpty();
        assertThat(reasons(TODAY.minusMonths(2))).isEmpty();
    }

    @Test
    void a_firm_with_nothing_for_a_year_may_leave_and_the_day_says_since_when() {
        LocalDate last = TODAY.minusYears(1);

        assertThat(reasons(LONG_AGO, event(Kind.GOT, last), event(Kind.GOT, last.minusYears(1))))
                .containsExactly(Map.entry(LeavingReason.NOTHING_FOR_LONG, last));
        assertThat(reasons(last)).containsExactly(Map.entry(LeavingReason.NOTHING_FOR_LONG, last));
    }

    @Test
    void two_refusals_are_a_reason_and_one_is_none() {
        EngagementSignal first = event(Kind.SAID_NO, TODAY.minusMonths(5));
        EngagementSignal second = event(Kind.SAID_NO, TODAY.minusMonths(1));

        assertThat(reasons(TODAY.minusMonths(6), first)).isEmpty();
        assertThat(reasons(TODAY.minusMonths(6), second, first))
                .containsExactly(Map.entry(LeavingReason.SAID_NO, second.day()));
    }

    @Test
    void the_last_word_of_a_firm_counts() {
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
