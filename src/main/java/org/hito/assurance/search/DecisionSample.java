package org.hito.assurance.search;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.history.AuditLogBrowser;
import org.hito.platform.BadInput;
import org.hito.platform.Sha256;
import org.springframework.stereotype.Component;

/**
 * Draws a reproducible sample of decisions for an audit. Decisions are sorted by the SHA-256 of {@code seed:id} and the
 * first ones are taken, so the same seed gives the same sample.
 */
@Component
public class DecisionSample {

    public static final int MOST = 100;

    /**
     * @param size the maximum number of decisions to draw
     * @param to the last day, inclusive
     */
    public record Criteria(String seed, int size, LocalDate from, LocalDate to) {}

    /** @param among the total number of decisions in the period */
    public record Sample(List<Decision> decisions, int among) {}

    private final AuditLogBrowser auditLogBrowser;
    private final DecisionRegister register;

    DecisionSample(AuditLogBrowser auditLogBrowser, DecisionRegister register) {
        this.auditLogBrowser = auditLogBrowser;
        this.register = register;
    }

    /** Throws unless the user is an auditor and the size is valid. */
    public void mayDraw(Criteria criteria) {
        auditLogBrowser.requireAuditor();
        if (criteria.size < 1 || criteria.size > MOST) {
            throw new BadInput("problem.bad-limit", MOST);
        }
    }

    public Sample draw(Criteria criteria) {
        mayDraw(criteria);
        List<UUID> all = register.decided(criteria.from, criteria.to);
        List<UUID> first = all.stream()
                .map(it -> Map.entry(sortKey(criteria.seed, it), it))
                .sorted(Map.Entry.comparingByKey())
                .limit(criteria.size)
                .map(Map.Entry::getValue)
                .toList();
        return new Sample(
                register.all(first).stream()
                        .sorted(Comparator.comparingInt(it -> first.indexOf(it.id())))
                        .toList(),
                all.size());
    }

    private static String sortKey(String seed, UUID decision) {
        return Sha256.hex(seed + ":" + decision);
    }
}
