package org.hito.finance.receivable;

import java.time.LocalDate;
import java.util.Map;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.finance.FinanceAuditEvents;
import org.springframework.stereotype.Component;

/** Writes the audit entries about what firms owe and pay for services. */
@Component
class ChargeAuditWriter {

    private final AuditLog auditLog;

    ChargeAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void paid(Charge it, Payment payment, Map<String, String> evidence) {
        auditLog.record(entry(FinanceAuditEvents.SERVICE_PAID, it)
                .with("payment", payment.id().toString())
                .with("amount", payment.amount())
                .with("day", payment.day().toString())
                .with("documents", payment.evidence())
                .with("recordedAt", payment.recordedAt().toString())
                .evidence(evidence));
    }

    AuditEntry annulled(Charge it, Payment payment) {
        return entry(SharedAuditEvents.PAYMENT_ANNULLED, it)
                .with("payment", payment.id().toString())
                .with("amount", payment.amount());
    }

    void corrected(Charge before, Charge now, String grounds) {
        auditLog.record(entry(FinanceAuditEvents.CHARGE_CORRECTED, now)
                .with("price", now.amount())
                .with("payBy", now.payBy().toString())
                .changed("amount", before.amount(), now.amount())
                .with("amountBefore", before.amount())
                .with("payByBefore", before.payBy().toString())
                .with("grounds", grounds));
    }

    void writtenOff(Charge it, String grounds) {
        auditLog.record(entry(FinanceAuditEvents.CHARGE_WRITTEN_OFF, it)
                .with("amount", it.left())
                .with("amountBefore", it.amount())
                .with("payByBefore", it.payBy().toString())
                .with("grounds", grounds));
    }

    void promised(Charge it, LocalDate day, String note) {
        auditLog.record(entry(FinanceAuditEvents.PAYMENT_PROMISED, it)
                .with("day", day.toString())
                .with("amountBefore", it.amount())
                .with("payByBefore", it.payBy().toString())
                .with("grounds", note));
    }

    private static AuditEntry entry(String event, Charge it) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("delivery", it.id().toString())
                .with("organisation", it.organisation().toString())
                .with("firm", it.firm())
                .with("service", it.serviceName())
                .with("currency", it.currency());
    }
}
