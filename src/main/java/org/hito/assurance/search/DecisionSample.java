package org.hito.assurance.search;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.history.AuditLogBrowser;
import org.springframework.stereotype.Component;

/**
 * Draws a reproducible sample of decisions for an audit. Decisions are sorted by the SHA-256 of {@code seed:id} and the
 * first ones are taken, so the same seed gives the same sample.
 */
@Component
public class DecisionSample {

    /** @param among the total number of decisions in the period */
    public record Sample(List<Decision> decisions, int among) {}

    private final AuditLogBrowser auditLogBrowser;
    private final DecisionRegister register;

    DecisionSample(AuditLogBrowser auditLogBrowser, DecisionRegister register) {
        this.auditLogBrowser = auditLogBrowser;
        this.register = register;
    }

    /** Throws unless the user is an auditor and the size is valid. */
    public void mayDraw(SampleCriteria criteria) {
        auditLogBrowser.requireAuditor();
        criteria.requireValidSize();
    }

    public Sample draw(SampleCriteria criteria) {
        mayDraw(criteria);
        List<UUID> all = register.decided(criteria.from(), criteria.to());
        List<UUID> first = all.stream()
                .map(it -> Map.entry(criteria.hash(it), it))
                .sorted(Map.Entry.comparingByKey())
                .limit(criteria.size())
                .map(Map.Entry::getValue)
                .toList();
        return new Sample(
                register.all(first).stream()
                        .sorted(Comparator.comparingInt(it -> first.indexOf(it.id())))
                        .toList(),
                all.size());
    }
}
