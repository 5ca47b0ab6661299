package org.hito.assurance.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hito.assurance.analysis.RedFlag;
import org.hito.assurance.analysis.RedFlags;
import org.hito.assurance.finding.Finding;
import org.hito.assurance.finding.Findings;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryQuery;
import org.hito.audit.LogAuditEvents;
import org.hito.history.InitiativeHistory;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.decision.GateRegister;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** What an auditor's home page leads with. */
@Component
public class AuditorOverview {

    private static final int LINES = 4;

    /** Counting red flags of a kind stops here. */
    private static final int MANY = 100;

    /** @param whole whether it found nothing wrong */
    public record Verification(Instant at, String sentence, boolean whole) {}

    /** @param count such as "12" or "99+" */
    public record FlagCount(RedFlag kind, String count) {}

    /**
     * @param verification null if nobody has run one
     * @param findings the oldest open ones
     * @param gates the newest gate decisions
     */
    public record Work(
            @Nullable Verification verification,
            List<FlagCount> redFlags,
            List<Finding> findings,
            int openFindings,
            List<GateDecisionView> gates) {}

    private final History history;
    private final InitiativeHistory sentences;
    private final RedFlags redFlags;
    private final Findings findings;
    private final GateRegister gates;
    private final CommunityCalendar calendar;

    AuditorOverview(
            History history,
            InitiativeHistory sentences,
            RedFlags redFlags,
            Findings findings,
            GateRegister gates,
            CommunityCalendar calendar) {
        this.history = history;
        this.sentences = sentences;
        this.redFlags = redFlags;
        this.findings = findings;
        this.gates = gates;
        this.calendar = calendar;
    }

    /** Throws unless the user is an auditor. */
    public Work read() {
        List<Finding> open = findings.open();
        redFlags.scanNew(Duration.ZERO);
        return new Work(
                lastVerification().orElse(null),
                redFlags.counts(calendar.today().minusYears(1).plusDays(1), MANY).entrySet().stream()
                        .map(it -> new FlagCount(
                                it.getKey(),
                                it.getValue() < MANY ? it.getValue().toString() : (MANY - 1) + "+"))
                        .toList(),
                open.stream().limit(LINES).toList(),
                open.size(),
                gates.page(GateRegister.Filter.ALL, null, LINES).items());
    }

    private Optional<Verification> lastVerification() {
        HistoryQuery newest = new HistoryQuery(AuditStream.SYSTEM, null, LogAuditEvents.VERIFIED, null, null, true);
        return history.page(newest, null, 1).items().stream()
                .flatMap(it -> sentences.describe(List.of(it)).stream())
                .map(it -> new Verification(
                        it.entry().at(), it.sentence(), it.entry().text("whole").equals("true")))
                .findFirst();
    }
}
