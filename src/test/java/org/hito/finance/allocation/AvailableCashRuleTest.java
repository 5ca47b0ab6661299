package org.hito.finance.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.allocation.AvailableCashRule.CashFlow;
import org.hito.finance.allocation.AvailableCashRule.Share;
import org.hito.finance.allocation.AvailableCashRule.SharedExpense;
import org.junit.jupiter.api.Test;

class AvailableCashRuleTest {

    private static final UUID A = new UUID(0, 1);
    private static final UUID B = new UUID(0, 2);
    private static final UUID C = new UUID(0, 3);
    private static final UUID EXPENSE = new UUID(1, 1);

    @Test
    void dividesByWhatIsLeftAfterDirectExpenses() {
        assertThat(divide("50", flow(A, 1, "100"), flow(B, 1, "40"), flow(A, 2, "-40")))
                .containsExactly(share(A, 5, "30"), share(B, 5, "20"));
    }

    @Test
    void theOddPesoGoesToTheLargestRemainderAndThenToTheFirstPayer() {
        assertThat(divide("10", flow(A, 1, "100"), flow(B, 1, "200")))
                .containsExactly(share(B, 5, "7"), share(A, 5, "3"));
        assertThat(divide("100", flow(C, 1, "70"), flow(A, 2, "70"), flow(B, 3, "70")))
                .containsExactly(share(C, 5, "34"), share(A, 5, "33"), share(B, 5, "33"));
    }

    @Test
    void laterCashPaysTheUnfundedPartOnTheDayItArrives() {
        assertThat(divide("100", flow(A, 1, "30"), flow(B, 9, "500")))
                .containsExactly(share(A, 5, "30"), share(B, 9, "70"));
    }

    @Test
    void aLaterDirectExpenseMovesTheShareToAnotherFunder() {
        assertThat(divide("100", flow(A, 1, "100"), flow(B, 1, "100"), flow(A, 9, "-80")))
                .containsExactly(share(A, 5, "50"), share(B, 5, "50"), share(A, 9, "-30"), share(B, 9, "30"));
    }

    @Test
    void anExpenseDatedBeforeItsReceiptLeavesNothingToShare() {
        assertThat(divide("100", flow(A, 1, "-40"), flow(A, 9, "50"))).containsExactly(share(A, 9, "10"));
    }

    private static List<Share> divide(String expense, CashFlow... flows) {
        return AvailableCashRule.divide(
                List.of(flows), List.of(new SharedExpense(EXPENSE, day(5), new BigDecimal(expense))));
    }

    private static CashFlow flow(UUID contribution, int day, String amount) {
        return new CashFlow(contribution, day(day), new BigDecimal(amount));
    }

    private static Share share(UUID contribution, int day, String amount) {
        return new Share(contribution, EXPENSE, day(day), new BigDecimal(amount));
    }

    private static LocalDate day(int day) {
        return LocalDate.of(2027, 3, day);
    }
}
