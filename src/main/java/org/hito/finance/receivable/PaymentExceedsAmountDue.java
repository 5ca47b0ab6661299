package org.hito.finance.receivable;

import java.math.BigDecimal;
import java.util.Map;
import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/** Thrown if a payment exceeds what the firm owes. Reports the remaining amount. */
class PaymentExceedsAmountDue extends ProblemException {

    private final transient BigDecimal left;
    private final String currency;

    PaymentExceedsAmountDue(Charge of) {
        super("problem.beyond-due", of.left(), of.currency(), of.firm());
        this.left = of.left();
        this.currency = of.currency();
    }

    /** Treated as a typing error, not as a denied action. */
    @Override
    public boolean countsAsRejection() {
        return false;
    }

    @Override
    public String type() {
        return "beyond-due";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.CONFLICT;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("left", left, "currency", currency);
    }
}
