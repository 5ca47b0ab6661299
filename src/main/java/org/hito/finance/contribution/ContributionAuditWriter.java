package org.hito.finance.contribution;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.finance.FinanceAuditEvents;
import org.hito.finance.ledger.ExpenseActions;
import org.hito.finance.ledger.LedgerEntry;
import org.hito.finance.ledger.Movement;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries about contributions to the history of their initiative. */
@Component
class ContributionAuditWriter {

    static final String WITHDRAWN_AT = "withdrawnAt";
    static final String ADDITIONAL = "additional";
    static final String TRANSFER = "transferReceipt";

    private final AuditLog auditLog;

    ContributionAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    /** @param received the receipts declared in the pledge's own form */
    void promised(Contribution it, List<Movement> received) {
        auditLog.record(entryWithTerms(
                it.applied() ? FinanceAuditEvents.APPLICATION_RECORDED : FinanceAuditEvents.CONTRIBUTION_RECORDED,
                it,
                received));
    }

    void changed(Contribution before, Contribution after, List<Movement> received) {
        auditLog.record(entryWithTerms(FinanceAuditEvents.CONTRIBUTION_CHANGED, after, received)
                .changed("promise", before.amount() + " " + due(before), after.amount() + " " + due(after)));
    }

    /** Logs that the form in which the pledge was entered no longer lists it. */
    void dropped(Contribution it, Instant at) {
        auditLog.record(entry(FinanceAuditEvents.CONTRIBUTION_DROPPED, it).with(WITHDRAWN_AT, at.toString()));
    }

    void withdrawn(Contribution it, String grounds, Instant at) {
        auditLog.record(entry(FinanceAuditEvents.CONTRIBUTION_WITHDRAWN, it)
                .with("grounds", grounds)
                .with(WITHDRAWN_AT, at.toString()));
    }

    AuditEntry moved(Contribution it, Movement movement) {
        return movement.kind() == Movement.Kind.RECEIVED
                ? received(it, movement, false)
                : moved(SharedAuditEvents.CONTRIBUTION_SPENT, it, movement);
    }

    /** @param additional whether it is a transfer on top of the pledge */
    AuditEntry received(Contribution it, Movement receipt, boolean additional) {
        return moved(FinanceAuditEvents.CONTRIBUTION_RECEIVED, it, receipt)
                .with(ADDITIONAL, additional ? Boolean.TRUE : null);
    }

    /** @param transferReceipt null unless the refund is half of a transfer */
    AuditEntry refunded(Contribution it, Movement refund, @Nullable UUID transferReceipt) {
        return moved(FinanceAuditEvents.CONTRIBUTION_REFUNDED, it, refund)
                .with("refunded", refund.amount().negate())
                .with(TRANSFER, Objects.toString(transferReceipt, null));
    }

    private static AuditEntry moved(String event, Contribution it, Movement movement) {
        AuditEntry entry = entry(event, it)
                .with(
                        "received",
                        movement.kind() == Movement.Kind.RECEIVED
                                ? it.received().add(movement.amount())
                                : it.received())
                .with(
                        movement.kind() == Movement.Kind.RECEIVED ? "receipt" : "expense",
                        movement.id().toString())
                .with("moved", movement.amount())
                .with("day", movement.day().toString())
                .with("concept", movement.concept())
                .with("payee", movement.payee())
                .with("documents", movement.evidence())
                .with("recordedAt", movement.recordedAt().toString());
        return movement.kind() == Movement.Kind.RECEIVED
                ? entry
                : entry.with("contractNumber", movement.contractNumber())
                        .with("invoiceNumber", movement.invoiceNumber())
                        .with("budgetLine", movement.budgetLine())
                        .with(ExpenseActions.AUDITED, Objects.toString(movement.action(), null));
    }

    void edited(Contribution after, PledgeChange change, List<Movement> received) {
        AuditEntry entry = switch (change.kind()) {
            case CORRECTED -> entryWithTerms(FinanceAuditEvents.CONTRIBUTION_CORRECTED, after, received);
            case RESCHEDULED -> entryWithTerms(SharedAuditEvents.CONTRIBUTION_RESCHEDULED, after, received);
            case WRITTEN_OFF -> entry(FinanceAuditEvents.CONTRIBUTION_WRITTEN_OFF, after);
            case AMENDED -> entryWithTerms(FinanceAuditEvents.CONTRIBUTION_AMENDED, after, received);
            case AWARDED -> entryWithTerms(FinanceAuditEvents.APPLICATION_AWARDED, after, received);
            case REFUSED -> entryWithTerms(FinanceAuditEvents.APPLICATION_REFUSED, after, received);
        };
        auditLog.record(entry.with("change", change.id().toString())
                .with("changedOn", change.day().toString())
                .with("writtenOff", change.writtenOff())
                .with("changedTerms", change.fields())
                .with("amountBefore", change.amountBefore())
                .with("dueBefore", text(change.dueBefore()))
                .with("termsBefore", change.termsBefore())
                .with("purposeBefore", change.purposeBefore())
                .with("signedBefore", change.signedBefore())
                .with("untilBefore", text(change.untilBefore()))
                .with("grounds", change.grounds())
                .with("recordedAt", change.at().toString()));
    }

    AuditEntry annulled(Contribution it) {
        return entry(FinanceAuditEvents.CONTRIBUTION_ANNULLED, it).with("status", ContributionStatus.WITHDRAWN.name());
    }

    AuditEntry annulled(Contribution it, PledgeChange writeOff) {
        return entry(FinanceAuditEvents.CONTRIBUTION_WRITE_OFF_ANNULLED, it).with("writtenOff", writeOff.writtenOff());
    }

    /** @param it the contribution before the annulment */
    AuditEntry annulled(Contribution it, LedgerEntry movement) {
        return entry(SharedAuditEvents.CONTRIBUTION_MOVEMENT_ANNULLED, it)
                .with("received", movement.receipt() ? it.received().subtract(movement.amount()) : it.received())
                .with(movement.receipt() ? "receipt" : "expense", movement.id().toString())
                .with("moved", movement.amount())
                .with("concept", movement.concept());
    }

    /** Builds the entry for a rejected receipt or expense. */
    AuditEntry refused(Contribution it, Movement.Kind kind) {
        return entry(
                kind == Movement.Kind.RECEIVED
                        ? SharedAuditEvents.CONTRIBUTION_RECEIPT_REFUSED
                        : SharedAuditEvents.CONTRIBUTION_SPENDING_REFUSED,
                it);
    }

    void record(AuditEntry entry) {
        auditLog.record(entry);
    }

    private static AuditEntry entryWithTerms(String event, Contribution it, List<Movement> received) {
        InKindMeasure inKindMeasure = it.measure();
        return entry(event, it)
                .with("pledgedOn", text(it.pledgedOn()))
                .with("firstDue", text(it.firstDue()))
                .with("application", Objects.toString(it.application(), null))
                .with("decisionDue", text(it.decisionDue()))
                .with("contributionSource", it.source().name())
                .with("inKind", it.inKind() == null ? null : it.inKind().name())
                .with("quantity", inKindMeasure == null ? null : inKindMeasure.quantity())
                .with("unit", inKindMeasure == null ? null : inKindMeasure.unit())
                .with(
                        "valuation",
                        inKindMeasure == null ? null : inKindMeasure.valuation().name())
                .with("documents", it.evidence())
                .with(
                        "receivedAs",
                        received.stream()
                                .map(movement ->
                                        Map.of("day", movement.day().toString(), "concept", movement.concept()))
                                .toList())
                .with(
                        "receivedBy",
                        received.stream()
                                .map(movement -> Objects.toString(movement.recordedBy(), ""))
                                .toList());
    }

    private static String due(Contribution it) {
        return String.valueOf(it.due());
    }

    private static AuditEntry entry(String event, Contribution it) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("contribution", it.id().toString())
                .with("project", it.project() == null ? null : it.project().toString())
                .with("name", it.contributor())
                .with("organisation", it.organisation().toString())
                .with("signed", it.signed())
                .with("amount", it.amount())
                .with("received", it.received())
                .with("currency", it.currency())
                .with("status", it.status().name())
                .with("purpose", it.purpose())
                .with("due", text(it.due()))
                .with("from", text(it.from()))
                .with("until", text(it.until()))
                .with("promisedAt", it.promisedAt().toString());
    }

    private static @Nullable String text(@Nullable LocalDate day) {
        return day == null ? null : day.toString();
    }
}
