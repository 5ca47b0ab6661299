package org.hito.firms.deal;

import java.util.LinkedHashMap;
import java.util.Map;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.FirmEvent;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries about firms' sales, and about the follow-ups that firms agreed at an event. */
@Component
class DealAuditWriter {

    static final String DEAL = "deal";
    static final String CONTACT = "contact";

    /** The key for the complete terms after the change. */
    static final String TERMS = "terms";

    private final AuditLog auditLog;

    DealAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void agreed(FirmEvent firmEvent, AgreedContact it) {
        auditLog.record(
                about(firmEvent, FirmAuditEvents.CONTACT_AGREED, it.firm().name())
                        .with("other", it.other().name())
                        .with("agreed", it.agreed())
                        .with(CONTACT, it.id().toString())
                        .with(TERMS, terms(it)));
    }

    void sold(FirmEvent firmEvent, Deal it) {
        auditLog.record(about(
                        firmEvent,
                        it.byFirm() ? FirmAuditEvents.SALES_TOLD : FirmAuditEvents.DEAL_RECORDED,
                        it.seller().name())
                .with(DEAL, it.id().toString())
                .with("buyer", it.buyer() == null ? null : it.buyer().name())
                .with("what", it.what())
                .with("amount", it.amount())
                .with("currency", it.currency())
                .with(TERMS, terms(it)));
    }

    void direct(Deal it) {
        auditLog.record(AuditEntry.of(AuditStream.initiative(it.initiative()), FirmAuditEvents.DIRECT_DEAL_RECORDED)
                .with(DEAL, it.id().toString())
                .with("firm", it.seller().name())
                .with("amount", it.amount())
                .with("currency", it.currency())
                .with("grounds", null)
                .with(TERMS, terms(it)));
    }

    static Map<String, @Nullable Object> terms(Deal it) {
        Map<String, @Nullable Object> terms = new LinkedHashMap<>();
        terms.put("seller", it.seller().id().toString());
        party(terms, "buyer", it.buyer());
        terms.put("what", it.what());
        terms.put("amount", it.amount());
        terms.put("currency", it.currency());
        terms.put("day", it.day().toString());
        if (it.encounter() == null) {
            terms.put("dealChannel", it.channel().name());
        }
        return terms;
    }

    static Map<String, @Nullable Object> terms(AgreedContact it) {
        Map<String, @Nullable Object> terms = new LinkedHashMap<>();
        terms.put("firm", it.firm().id().toString());
        party(terms, "other", it.other());
        terms.put("agreed", it.agreed());
        return terms;
    }

    private static void party(Map<String, @Nullable Object> terms, String side, @Nullable Counterparty it) {
        terms.put(side, it == null || it.id() == null ? null : it.id().toString());
        terms.put(side + "Name", it == null ? null : it.name());
    }

    private static AuditEntry about(FirmEvent firmEvent, String event, String firm) {
        return AuditEntry.of(AuditStream.initiative(firmEvent.initiative()), event)
                .with("encounter", firmEvent.id().toString())
                .with("name", firmEvent.name())
                .with("firm", firm);
    }
}
