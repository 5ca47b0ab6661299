package org.hito.firms.need;

import java.math.BigDecimal;
import java.time.Clock;
import java.util.Objects;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Stores what a firm gained from the initiative's response to its need, and how satisfied it is. This can be recorded
 * only once per response.
 */
@Component
public class NeedOutcomeRecorder {

    private final NeedTable table;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    NeedOutcomeRecorder(NeedTable table, AuditLog auditLog, CurrentUser currentUser, Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** @param need an answered need */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(Need need, BigDecimal gained, Contentment content) {
        NeedAnswer needAnswer = Objects.requireNonNull(need.answer());
        NeedAnswer.Outcome outcome = new NeedAnswer.Outcome(gained, content, clock.instant());
        if (!table.outcome(needAnswer.id(), outcome, currentUser.get().person())) {
            throw StateConflict.harmless("problem.outcome-told");
        }
        auditLog.record(AuditEntry.of(AuditStream.initiative(need.initiative()), FirmAuditEvents.OUTCOME_TOLD)
                .with("need", need.id().toString())
                .with("firm", need.firm() == null ? null : need.firm().name())
                .with("what", need.what())
                .with("gained", gained)
                .with("content", content.name()));
    }
}
