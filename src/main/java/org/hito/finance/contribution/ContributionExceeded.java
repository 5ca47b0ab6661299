package org.hito.finance.contribution;

import java.math.BigDecimal;
import java.util.Map;
import org.hito.platform.problem.ProblemException;
import org.springframework.http.HttpStatus;

/**
 * Thrown if an expense or a refund exceeds what was received of a contribution, or a receipt in kind exceeds the pledge. Reports the
 * remaining amount.
 */
class ContributionExceeded extends ProblemException {

    private static final String PROMISED = "beyond-promised";

    private final String type;
    private final transient BigDecimal left;
    private final String currency;

    private ContributionExceeded(String type, BigDecimal left, String currency) {
        this(type, "problem." + type, left, currency);
    }

    private ContributionExceeded(String type, String message, BigDecimal left, String currency) {
        super(message, left, currency);
        this.type = type;
        this.left = left;
        this.currency = currency;
    }

    static ContributionExceeded received(Contribution of) {
        return new ContributionExceeded("beyond-received", of.unspent(), of.currency());
    }

    static ContributionExceeded refundable(Contribution of, BigDecimal left) {
        return new ContributionExceeded("beyond-received", "problem.beyond-refundable", left, of.currency());
    }

    /** The balance is too low because the refund seems to be recorded as an expense. */
    static ContributionExceeded alreadyRecorded(Contribution of, BigDecimal left) {
        return new ContributionExceeded("beyond-received", "problem.refund-already-recorded", left, of.currency());
    }

    static ContributionExceeded promised(Contribution of) {
        return new ContributionExceeded(PROMISED, of.unreceived(), of.currency());
    }

    /** Overspending counts as a denied action. A receipt above the pledge is treated as a typing error. */
    @Override
    public boolean countsAsRejection() {
        return !type.equals(PROMISED);
    }

    @Override
    public String type() {
        return type;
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
