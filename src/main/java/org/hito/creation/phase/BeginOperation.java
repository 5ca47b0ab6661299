package org.hito.creation.phase;

import java.time.Instant;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.SharedAuditEvents;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Milestone;
import org.hito.initiative.Phase;
import org.hito.initiative.event.InitiativeOperating;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Moves an initiative into operation once its last milestone is approved. */
@Component
public class BeginOperation {

    private final Initiatives initiatives;
    private final AuditLog auditLog;
    private final ApplicationEventPublisher events;
    private final CommunityCalendar calendar;

    BeginOperation(
            Initiatives initiatives, AuditLog auditLog, ApplicationEventPublisher events, CommunityCalendar calendar) {
        this.initiatives = initiatives;
        this.auditLog = auditLog;
        this.events = events;
        this.calendar = calendar;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative) {
        Initiative operating = initiatives.change(initiative, it -> {
            it.beginOperation();
            return it;
        });
        Milestone last = operating.milestone(Phase.IMPLEMENTATION);
        Instant decided = last.broughtIn() ? last.decided() : null;
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), SharedAuditEvents.INITIATIVE_OPERATING)
                .with("name", operating.name())
                .with("since", decided == null ? null : calendar.dayOf(decided).toString()));
        events.publishEvent(new InitiativeOperating(initiative));
    }
}
