package org.hito.assurance.search;

import java.util.List;
import java.util.Map;
import org.hito.history.AuditLogBrowser;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.decision.GateRegister;
import org.springframework.stereotype.Component;

/** Draws a reproducible sample of gate decisions: those with the lowest SHA-256 of {@code seed:project:number}. */
@Component
public class GateSample {

    /** @param among the number of gate decisions in the period */
    public record Sample(List<GateDecisionView> decisions, int among) {}

    private final AuditLogBrowser auditLogBrowser;
    private final GateRegister register;

    GateSample(AuditLogBrowser auditLogBrowser, GateRegister register) {
        this.auditLogBrowser = auditLogBrowser;
        this.register = register;
    }

    public Sample draw(SampleCriteria criteria) {
        auditLogBrowser.requireAuditor();
        criteria.requireValidSize();
        List<GateRegister.Key> all = register.decided(criteria.from(), criteria.to());
        List<GateRegister.Key> first = all.stream()
                .map(it -> Map.entry(criteria.hash(it.project() + ":" + it.number()), it))
                .sorted(Map.Entry.comparingByKey())
                .limit(criteria.size())
                .map(Map.Entry::getValue)
                .toList();
        return new Sample(register.all(first), all.size());
    }
}
