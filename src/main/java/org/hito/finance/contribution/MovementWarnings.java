package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.hito.finance.ledger.MoneyEntryWarnings;
import org.hito.finance.ledger.Movement;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.stereotype.Component;

/**
 * Warns the user if a new receipt or direct expense of a contribution looks implausible, for example above the pledge or the
 * balance.
 */
@Component
class MovementWarnings {

    private final MoneyEntryWarnings entryWarnings;
    private final ContributionBalances contributionBalances;
    private final PlausibilityWarnings plausibilityWarnings;
    private final Amounts amounts;
    private final MovementTable movements;
    private final DateFormatter dateFormatter;

    MovementWarnings(
            MoneyEntryWarnings entryWarnings,
            ContributionBalances contributionBalances,
            PlausibilityWarnings plausibilityWarnings,
            Amounts amounts,
            MovementTable movements,
            DateFormatter dateFormatter) {
        this.entryWarnings = entryWarnings;
        this.contributionBalances = contributionBalances;
        this.plausibilityWarnings = plausibilityWarnings;
        this.amounts = amounts;
        this.movements = movements;
        this.dateFormatter = dateFormatter;
    }

    void check(Contribution contribution, Movement movement) {
        String currency = contribution.currency();
        BigDecimal amount = movement.amount();
        if (movement.kind() == Movement.Kind.SPENT) {
            BigDecimal balance = contributionBalances.of(contribution).left();
            if (amount.compareTo(balance) > 0) {
                plausibilityWarnings.raise(
                        "ABOVE_BALANCE", amounts.of(balance, currency), amounts.of(amount.subtract(balance), currency));
            } else if (movement.day().isBefore(dateFormatter.today())) {
                checkCashOnDay(contribution, movement);
            }
            entryWarnings.checkInvoice(contribution.initiative(), movement.payee(), movement.invoiceNumber());
            entryWarnings.checkAction(movement.action(), movement.day());
        } else if (amount.compareTo(contribution.unreceived()) > 0) {
            plausibilityWarnings.raise(
                    "ABOVE_PLEDGE", amounts.of(amount, currency), amounts.of(contribution.unreceived(), currency));
        }
        entryWarnings.checkMovement(contribution.initiative(), contribution.id(), movement.kind(), amount, currency);
    }

    void checkTransfer(Contribution to, LocalDate day) {
        LocalDate until = to.until();
        if (until != null && until.isBefore(day)) {
            plausibilityWarnings.raise("TRANSFER_AFTER_EXPIRY", to.purpose(), dateFormatter.day(until));
        }
    }

    /** A statement up to that day would show a negative balance. */
    private void checkCashOnDay(Contribution contribution, Movement expense) {
        BigDecimal cash = movements.of(contribution.id()).stream()
                .filter(it -> !it.day().isAfter(expense.day()))
                .map(it -> it.kind() == Movement.Kind.RECEIVED
                        ? it.amount()
                        : it.amount().negate())
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        if (expense.amount().compareTo(cash) > 0) {
            plausibilityWarnings.raise(
                    "BEFORE_RECEIPTS",
                    dateFormatter.day(expense.day()),
                    amounts.of(cash.max(BigDecimal.ZERO), contribution.currency()));
        }
    }
}
