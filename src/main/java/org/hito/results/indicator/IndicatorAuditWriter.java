package org.hito.results.indicator;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.results.ResultAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Writes changes to indicators to their initiative's audit log. */
@Component
class IndicatorAuditWriter {

    private final AuditLog auditLog;

    IndicatorAuditWriter(AuditLog auditLog) {
        this.auditLog = auditLog;
    }

    void defined(Indicator it) {
        auditLog.record(with(entry(ResultAuditEvents.INDICATOR_DEFINED, it), it.baseline())
                .with("subject", it.subject().name())
                .with("unit", it.unit())
                .with("area", it.area().name())
                .with("level", it.level().name())
                .with("direction", it.direction().name())
                .with("frequency", it.frequency().name())
                .with("valuesFrom", it.source())
                .with("definedAt", it.definedAt().toString())
                .with("responsible", it.responsible().toString())
                .with("targets", auditData(it.running().targets()))
                .with("allTargets", auditData(it.running().targets())));
    }

    /** @param targets the added targets */
    void targetsAdded(Indicator it, List<Target> targets) {
        List<Map<String, Object>> all = new ArrayList<>(auditData(it.running().targets()));
        all.addAll(auditData(targets));
        auditLog.record(entry(ResultAuditEvents.TARGETS_ADDED, it)
                .with("targets", auditData(targets))
                .with("allTargets", all)
                .with("count", targets.size()));
    }

    private static List<Map<String, Object>> auditData(List<Target> targets) {
        return targets.stream()
                .map(it -> Map.<String, Object>of(
                        "value", it.value(), "by", it.by().toString()))
                .toList();
    }

    void reassigned(Indicator it, UUID responsible) {
        auditLog.record(entry(ResultAuditEvents.INDICATOR_REASSIGNED, it)
                .with("unit", it.unit())
                .with("responsible", responsible.toString()));
    }

    void frozen(Indicator it, Baseline baseline) {
        auditLog.record(with(entry(ResultAuditEvents.BASELINE_FROZEN, it), baseline));
    }

    private static AuditEntry with(AuditEntry entry, @Nullable Baseline baseline) {
        return baseline == null
                ? entry
                : entry.with("baseline", baseline.value())
                        .with("day", baseline.on().toString())
                        .with("source", baseline.source());
    }

    private static AuditEntry entry(String event, Indicator it) {
        return AuditEntry.of(AuditStream.initiative(it.initiative()), event)
                .with("id", it.id().toString())
                .with("indicator", it.name());
    }
}
