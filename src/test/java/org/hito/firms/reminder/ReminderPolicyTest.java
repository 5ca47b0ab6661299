package org.hito.firms.reminder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests on which days around its payment deadline a firm is reminded, if it has not been reminded yet. */
class ReminderPolicyTest {

    private static final LocalDate PAY_BY = LocalDate.of(2026, 3, 31);
    private static final LocalDate LONG_KNOWN = PAY_BY.minusDays(30);

    private final ReminderPolicy policy = new ReminderPolicy(() -> 5, () -> 5);

    @Test
    void remindsOnceBeforeAndOnceAfterTheDueDate() {
        assertThat(days(policy, LONG_KNOWN, null, null)).containsExactlyElementsOf(both(-5, 0, 5, 20));
        assertThat(days(policy, LONG_KNOWN, null, -3)).containsExactlyElementsOf(both(1, 0, 5, 20));
        assertThat(days(policy, LONG_KNOWN, null, 2)).isEmpty();
    }

    @Test
    void aPromisedPaymentDatePostponesTheOverdueReminder() {
        assertThat(days(policy, LONG_KNOWN, 10, -4)).containsExactlyElementsOf(both(1, 0, 15, 20));
    }

    @Test
    void aNewChargeDelaysTheReminderAndZeroSettingsDisableIt() {
        assertThat(days(policy, PAY_BY.plusDays(4), null, null)).containsExactlyElementsOf(both(-5, -6, 9, 20));
        assertThat(days(new ReminderPolicy(() -> 0, () -> 0), LONG_KNOWN, null, null))
                .isEmpty();
    }

    /** Returns the days on which a reminder is due, relative to the payment deadline, from 10 days before to 20 after. */
    private static List<Integer> days(
            ReminderPolicy policy, LocalDate known, @Nullable Integer promised, @Nullable Integer heard) {
        return IntStream.rangeClosed(-10, 20)
                .filter(it -> policy.due(
                        new UnpaidCharge(
                                UUID.randomUUID(), UUID.randomUUID(), known, PAY_BY, day(promised), day(heard), false),
                        PAY_BY.plusDays(it)))
                .boxed()
                .toList();
    }

    private static @Nullable LocalDate day(@Nullable Integer from) {
        return from == null ? null : PAY_BY.plusDays(from);
    }

    private static List<Integer> both(int first, int last, int again, int end) {
        return IntStream.concat(IntStream.rangeClosed(first, last), IntStream.rangeClosed(again, end))
                .boxed()
                .toList();
    }
}
