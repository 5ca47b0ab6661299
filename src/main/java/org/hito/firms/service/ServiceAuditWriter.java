package org.hito.firms.service;

import java.time.Instant;
import java.util.Map;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.springframework.stereotype.Component;

/** Writes the audit entries about services to the history of the initiative that offers them. */
@Component
class ServiceAuditWriter {

    private final AuditLog auditLog;

    ServiceAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void registered(ClusterService it) {
        auditLog.record(entry(FirmAuditEvents.SERVICE_REGISTERED, it)
                .with("line", it.line().name())
                .with("charging", it.charging().name())
                .with("price", it.price())
                .with("currency", it.currency())
                .with("description", it.description()));
    }

    void retired(ClusterService it, String grounds, Instant at) {
        auditLog.record(entry(FirmAuditEvents.SERVICE_RETIRED, it)
                .with("grounds", grounds)
                .with("retiredAt", at.toString()));
    }

    void delivered(ClusterService it, ServiceDelivery delivery, Map<String, String> evidence) {
        Price price = delivery.price();
        auditLog.record(entry(FirmAuditEvents.SERVICE_DELIVERED, it)
                .with("delivery", delivery.id().toString())
                .with("organisation", delivery.organisation().toString())
                .with("firm", delivery.firm())
                .with("day", delivery.day().toString())
                .with("line", delivery.line().name())
                .with("free", delivery.free())
                .with("notes", delivery.notes())
                .with("documents", delivery.evidence())
                .with(
                        "override",
                        delivery.override() == null ? null : delivery.override().toString())
                .with("price", price == null ? null : price.amount())
                .with("currency", price == null ? null : price.currency())
                .with("payBy", price == null ? null : price.payBy().toString())
                .with("recordedAt", delivery.recordedAt().toString())
                .evidence(evidence));
    }

    void overrideRequested(ClusterService it, ServiceDelivery earlier, String item, String grounds) {
        auditLog.record(entry(FirmAuditEvents.SERVICE_OVERRIDE_ASKED, it)
                .with("organisation", earlier.organisation().toString())
                .with("firm", earlier.firm())
                .with("earlier", earlier.id().toString())
                .with("item", item)
                .with("grounds", grounds));
    }

    void decided(ServiceOverride it, ServiceOverride.Status status) {
        auditLog.record(AuditEntry.of(
                        AuditStream.initiative(it.initiative()),
                        status == ServiceOverride.Status.GRANTED
                                ? FirmAuditEvents.SERVICE_OVERRIDE_GRANTED
                                : FirmAuditEvents.SERVICE_OVERRIDE_REFUSED)
                .with("service", it.serviceName())
                .with("firm", it.firm())
                .with("item", it.item().toString()));
    }

    private static AuditEntry entry(String event, ClusterService it) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("id", it.id().toString())
                .with("service", it.name());
    }
}
