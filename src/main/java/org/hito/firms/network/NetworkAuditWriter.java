package org.hito.firms.network;

import java.util.Map;
import java.util.stream.Collectors;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.need.Need;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes the audit entries about networks of cooperating firms. */
@Component
class NetworkAuditWriter {

    private final AuditLog auditLog;
    private final NetworkComparisons networkComparisons;

    NetworkAuditWriter(AuditLog auditLog, NetworkComparisons networkComparisons) {
        this.auditLog = auditLog;
        this.networkComparisons = networkComparisons;
    }

    void founded(FirmNetwork it) {
        auditLog.record(withMembers(it, FirmAuditEvents.NETWORK_FOUNDED)
                .with("purpose", it.purpose())
                .with(
                        "firms",
                        it.members().stream()
                                .map(member -> member.firm().name())
                                .collect(Collectors.joining(", ")))
                .with("rules", it.rules().get(0).words())
                .with("day", it.foundedOn().toString()));
    }

    void joined(FirmNetwork it, String firm, String day) {
        auditLog.record(withMembers(it, FirmAuditEvents.NETWORK_JOINED)
                .with("firm", firm)
                .with("day", day));
    }

    void left(FirmNetwork it, String firm, String day, @Nullable String grounds) {
        auditLog.record(withMembers(it, FirmAuditEvents.NETWORK_LEFT)
                .with("firm", firm)
                .with("day", day)
                .with("grounds", grounds));
    }

    void eventRecorded(FirmNetwork it, FirmNetwork.Event event, Map<String, String> evidence) {
        auditLog.record(about(it, event.meeting() ? FirmAuditEvents.NETWORK_MET : FirmAuditEvents.NETWORK_ACTED)
                .with("event", event.id().toString())
                .with("kind", event.kind().name())
                .with("words", event.words())
                .with("firms", event.firms().stream().map(Need.Firm::name).collect(Collectors.joining(", ")))
                .with(
                        NetworkComparisons.PRESENT,
                        event.firms().stream().map(firm -> firm.id().toString()).toList())
                .with("documents", event.evidence())
                .with("amount", event.amount())
                .with("day", event.day().toString())
                .evidence(evidence));
    }

    void rulesChanged(FirmNetwork it, FirmNetwork.Rules now) {
        auditLog.record(about(it, FirmAuditEvents.NETWORK_RULES_CHANGED)
                .changed("rules", it.rules().get(0).words(), now.words())
                .with("day", now.day().toString()));
    }

    private AuditEntry withMembers(FirmNetwork it, String event) {
        return about(it, event).with(NetworkComparisons.MEMBERS, networkComparisons.members(it.id()));
    }

    private static AuditEntry about(FirmNetwork it, String event) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("network", it.id().toString())
                .with("name", it.name());
    }
}
