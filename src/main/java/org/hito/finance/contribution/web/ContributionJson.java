package org.hito.finance.contribution.web;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.InKind;
import org.hito.finance.contribution.Valuation;
import org.hito.finance.ledger.Movement;
import org.hito.initiative.Settled;
import org.jspecify.annotations.Nullable;

/**
 * A contribution for programs.
 *
 * @param project null if it is for the initiative itself
 * @param inKind null for cash, as are quantity, unit and valuation
 * @param amount in the currency; the worth of what is given in kind
 * @param ended its project is closed or killed: what is not here will not come
 * @param late expected by a day that is over, and not here
 * @param settled what became of what was still to come when the initiative ended, or null
 * @param leftOver where the money went that was not spent by then, or null
 * @param movements what came in and what was spent; told of one contribution only, not in lists
 * @param may what the reader may do about it now: receive, spend, withdraw; told of one contribution only, not in lists
 */
public record ContributionJson(
        UUID id,
        UUID initiative,
        String initiativeName,
        @Nullable UUID project,
        @Nullable String projectName,
        Giver organisation,
        ContributionSource source,
        @Nullable InKind inKind,
        @Nullable BigDecimal quantity,
        @Nullable String unit,
        @Nullable Valuation valuation,
        BigDecimal amount,
        String currency,
        ContributionStatus status,
        boolean signed,
        boolean ended,
        boolean late,
        @Nullable LocalDate due,
        @Nullable LocalDate from,
        @Nullable LocalDate until,
        String purpose,
        BigDecimal received,
        BigDecimal spent,
        List<String> evidence,
        @Nullable Settled settled,
        @Nullable Settled leftOver,
        @Nullable List<MovementJson> movements,
        @Nullable List<String> may) {

    public record Giver(UUID id, String name) {}

    /**
     * @param kind RECEIVED or SPENT
     * @param recordedBy username, null where a form of a phase told it
     */
    public record MovementJson(
            UUID id,
            Movement.Kind kind,
            LocalDate day,
            BigDecimal amount,
            String concept,
            @Nullable String payee,
            @Nullable String contractNumber,
            @Nullable String invoiceNumber,
            @Nullable String budgetLine,
            List<String> evidence,
            @Nullable String recordedBy) {}

    static ContributionJson of(
            Contribution it,
            String initiativeName,
            @Nullable String projectName,
            boolean ended,
            LocalDate today,
            @Nullable Settled settled,
            @Nullable Settled leftOver,
            @Nullable List<MovementJson> movements,
            @Nullable List<String> may) {
        return new ContributionJson(
                it.id(),
                it.initiative(),
                initiativeName,
                it.project(),
                projectName,
                new Giver(it.organisation(), it.contributor()),
                it.source(),
                it.inKind(),
                it.measure() == null ? null : it.measure().quantity(),
                it.measure() == null ? null : it.measure().unit(),
                it.measure() == null ? null : it.measure().valuation(),
                it.amount(),
                it.currency(),
                it.status(),
                it.signed(),
                ended,
                !ended && it.late(today),
                it.due(),
                it.from(),
                it.until(),
                it.purpose(),
                it.received(),
                it.spent(),
                it.evidence(),
                settled,
                leftOver,
                movements,
                may);
    }

    /** Money that came and was not spent. */
    public BigDecimal left() {
        return inKind == null ? received.subtract(spent) : BigDecimal.ZERO;
    }

    /** Not all of it came before its project or its initiative ended. */
    public boolean undelivered() {
        return ended && (status == ContributionStatus.PROMISED || status == ContributionStatus.SIGNED);
    }
}
