package org.hito.finance.contribution;

import java.math.BigDecimal;
import org.hito.finance.ledger.AmountDoubts;
import org.hito.finance.ledger.Movement;
import org.hito.platform.Doubts;
import org.hito.platform.web.Amounts;
import org.springframework.stereotype.Component;

/** Raises the doubts about a receipt or a direct expense that is about to be stored. */
@Component
class MovementDoubts {

    private final AmountDoubts general;
    private final Balances balances;
    private final Doubts doubts;
    private final Amounts amounts;

    MovementDoubts(AmountDoubts general, Balances balances, Doubts doubts, Amounts amounts) {
        this.general = general;
        this.balances = balances;
        this.doubts = doubts;
        this.amounts = amounts;
    }

    void check(Contribution contribution, Movement movement) {
        String currency = contribution.currency();
        BigDecimal amount = movement.amount();
        if (movement.kind() == Movement.Kind.SPENT) {
            BigDecimal balance = balances.of(contribution).left();
            if (amount.compareTo(balance) > 0) {
                doubts.raise(
                        "ABOVE_BALANCE", amounts.of(balance, currency), amounts.of(amount.subtract(balance), currency));
            }
            general.checkInvoice(contribution.initiative(), movement.payee(), movement.invoiceNumber());
        } else if (amount.compareTo(contribution.unreceived()) > 0) {
            doubts.raise("ABOVE_PLEDGE", amounts.of(amount, currency), amounts.of(contribution.unreceived(), currency));
        }
        general.checkMovement(contribution.initiative(), contribution.id(), movement.kind(), amount, currency);
        general.checkDate(movement.day());
    }
}
