package org.hito.operation.closing;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiatives;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.initiative.event.InitiativeWoundUp;
import org.hito.operation.year.lifecycle.YearLifecycle;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Closes an initiative as its council decided, and records who is responsible for each open item. Projects, conditions,
 * votes and enrolments are ended by their own modules' event listeners.
 */
@Component
public class WindUpInitiative {

    private final YearLifecycle lifecycle;
    private final ClosureOutcomes outcomes;
    private final Initiatives initiatives;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    WindUpInitiative(
            YearLifecycle lifecycle,
            ClosureOutcomes outcomes,
            Initiatives initiatives,
            AuditLog auditLog,
            ApplicationEventPublisher events,
            Clock clock) {
        this.lifecycle = lifecycle;
        this.outcomes = outcomes;
        this.initiatives = initiatives;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
    }

    /**
     * The outcome for the items of one line.
     *
     * @param money whether it concerns money received and not spent
     */
    public record ItemOutcome(List<UUID> things, boolean money, ClosureOutcome how) {}

    /** @param farewell what the initiative leaves behind */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID year, List<ItemOutcome> decided, String farewell) {
        UUID initiative = lifecycle.end(year).initiative();

        decided.forEach(it -> outcomes.settle(initiative, it.things(), it.money(), it.how()));
        Instant now = clock.instant();
        initiatives.change(initiative, it -> {
            it.withdraw(now);
            return it;
        });
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.CLOSED_IN_ORDER)
                .with("farewell", farewell)
                .with("closedAt", now.toString()));
        events.publishEvent(new InitiativeWoundUp(initiative));
        events.publishEvent(new InitiativeClosed(initiative));
        events.publishEvent(new InitiativeWithdrawn(initiative));
    }
}
