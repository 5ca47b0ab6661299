package org.hito.finance.contribution.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.InKind;
import org.hito.finance.contribution.PledgeChange;
import org.hito.finance.contribution.Valuation;
import org.hito.finance.ledger.Movement;
import org.hito.initiative.closure.ClosureOutcome;
import org.jspecify.annotations.Nullable;

/**
 * A contribution in the REST API.
 *
 * @param project null if it is for the initiative itself
 * @param inKind null for cash, as are quantity, unit and valuation
 * @param amount in the currency; for a contribution in kind, its value
 * @param ended its project is closed or killed, so nothing more will be received
 * @param late past its due date and not received
 * @param received less what was refunded
 * @param spent its direct expenses
 * @param spentByProjects its share of its project's other expenses
 * @param balance received - spent - spentByProjects - settledAtClosure
 * @param settledAtClosure the cash that was returned or handed over when the initiative closed
 * @param outstanding what is still expected
 * @param firstDue the due date before it was first rescheduled, or null
 * @param decisionDue the day on which its funder decides; null unless its status is APPLIED or REFUSED
 * @param annulled entered by mistake. Its status is WITHDRAWN, as is that of a pledge that was written off entirely
 * @param changes its corrections, amendments, reschedulings, write-offs, award and refusal, newest first; not in lists
 * @param settled how the outstanding part was settled when the initiative ended, or null
 * @param leftOver where the unspent money went at that time, or null
 * @param movements its receipts and expenses; not in lists
 * @param may the actions now open to the user: receive, spend, withdraw, reschedule, write-off, refund, transfer, award, refuse; not in lists
 */
public record ContributionJson(
        UUID id,
        UUID initiative,
        String initiativeName,
        @Nullable UUID project,
        @Nullable String projectName,
        Contributor organisation,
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
        BigDecimal refunded,
        BigDecimal additional,
        BigDecimal spent,
        BigDecimal spentByProjects,
        BigDecimal settledAtClosure,
        BigDecimal balance,
        BigDecimal writtenOff,
        BigDecimal outstanding,
        LocalDate pledgedOn,
        @Nullable LocalDate firstDue,
        @Nullable LocalDate decisionDue,
        boolean annulled,
        List<String> evidence,
        @Nullable ClosureOutcome settled,
        @Nullable ClosureOutcome leftOver,
        @Nullable List<MovementJson> movements,
        @Nullable List<PledgeChangeJson> changes,
        @Nullable List<String> may) {

    @Schema(name = "Giver")
    public record Contributor(UUID id, String name) {}

    /**
     * @param kind RECEIVED or SPENT
     * @param refund whether it returns money to the funder. It is a receipt with a negative amount
     * @param transfer whether it is one of the two halves of a transfer
     * @param recordedBy the username; null if it came from a phase form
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
            @Nullable UUID action,
            boolean refund,
            boolean transfer,
            List<String> evidence,
            @Nullable String recordedBy) {}

    /** @param annulled only a write-off can be annulled */
    public record PledgeChangeJson(
            UUID id,
            PledgeChange.Kind kind,
            LocalDate day,
            BigDecimal writtenOff,
            List<String> fields,
            BigDecimal amountBefore,
            @Nullable LocalDate dueBefore,
            String grounds,
            boolean annulled) {

        static PledgeChangeJson of(PledgeChange it) {
            return new PledgeChangeJson(
                    it.id(),
                    it.kind(),
                    it.day(),
                    it.writtenOff(),
                    it.fields(),
                    it.amountBefore(),
                    it.dueBefore(),
                    it.grounds(),
                    it.annulled());
        }
    }

    static ContributionJson of(
            Contribution it,
            String initiativeName,
            @Nullable String projectName,
            ContributionBalances.Balance balance,
            LocalDate today,
            @Nullable ClosureOutcome settled,
            @Nullable ClosureOutcome leftOver,
            @Nullable List<MovementJson> movements,
            @Nullable List<PledgeChangeJson> changes,
            @Nullable List<String> may) {
        return new ContributionJson(
                it.id(),
                it.initiative(),
                initiativeName,
                it.project(),
                projectName,
                new Contributor(it.organisation(), it.contributor()),
                it.source(),
                it.inKind(),
                it.measure() == null ? null : it.measure().quantity(),
                it.measure() == null ? null : it.measure().unit(),
                it.measure() == null ? null : it.measure().valuation(),
                it.amount(),
                it.currency(),
                it.status(),
                it.signed(),
                it.ended(),
                it.late(today),
                it.due(),
                it.from(),
                it.until(),
                it.purpose(),
                it.received(),
                it.refunded(),
                it.additional(),
                it.spent(),
                balance.shared(),
                balance.settled(),
                balance.left(),
                it.writtenOff(),
                it.outstanding(),
                it.day(),
                it.firstDue(),
                it.decisionDue(),
                it.annulled(),
                it.evidence(),
                settled,
                leftOver,
                movements,
                changes,
                may);
    }

    /** Whether it was not fully received before its project or initiative ended. */
    public boolean undelivered() {
        return ended && (status == ContributionStatus.PROMISED || status == ContributionStatus.SIGNED);
    }
}
