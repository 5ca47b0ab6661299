package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.question.FirmQuestions;
import org.hito.form.FieldError;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.platform.ListenerOrder;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records how a firm event went, or that it did not take place, and closes its open invitations. */
@Component
public class ConcludeFirmEvent {

    private final FirmEventTable table;
    private final GuestTable guests;
    private final FirmQuestions questions;
    private final GuestNotifier guestNotifier;
    private final List<FirmEventProof> proofs;
    private final ClosureOutcomes outcomes;
    private final FirmEventTexts eventTexts;
    private final FirmEventAuditWriter auditLog;
    private final Processes processes;

    ConcludeFirmEvent(
            FirmEventTable table,
            GuestTable guests,
            FirmQuestions questions,
            GuestNotifier guestNotifier,
            List<FirmEventProof> proofs,
            ClosureOutcomes outcomes,
            FirmEventTexts eventTexts,
            FirmEventAuditWriter auditLog,
            Processes processes) {
        this.table = table;
        this.guests = guests;
        this.questions = questions;
        this.guestNotifier = guestNotifier;
        this.proofs = proofs;
        this.outcomes = outcomes;
        this.eventTexts = eventTexts;
        this.auditLog = auditLog;
        this.processes = processes;
    }

    /** Rejects the answer "did not take place" if firms checked in or made sales there. The error names them. */
    public List<FieldError> notHeld(UUID firmEventId, String field) {
        String proof = proof(firmEventId);
        return proof.isEmpty()
                ? List.of()
                : List.of(new FieldError(field, "option", Map.of("kind", "took-place", "example", proof)));
    }

    /** Describes who checked in or made a sale; empty if nobody did. */
    String proof(UUID firmEventId) {
        return proofs.stream().flatMap(it -> it.of(firmEventId).stream()).collect(Collectors.joining(" "));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID firmEventId, boolean held, String summary) {
        FirmEvent it = table.lock(firmEventId);
        FirmEventStatus status = held ? FirmEventStatus.TOOK_PLACE : FirmEventStatus.CALLED_OFF;
        table.conclude(firmEventId, status, summary.strip());
        if (held) {
            questions.cancelAboutEvent(firmEventId);
            guests.markRestAbsent(firmEventId);
        } else {
            guestNotifier.calledOff(it, summary);
        }
        auditLog.concluded(it, status, summary.strip());
    }

    /** Ends a closed initiative's open events, unless they were handed over. */
    @EventListener
    @Order(ListenerOrder.END_FIRM_EVENTS)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        for (FirmEvent it : table.of(event.initiative())) {
            processes.sendMessage(
                    FirmEventModel.ENDED, FirmEventModel.ID, it.id().toString(), Map.of());
            ClosureOutcome how = outcomes.of(event.initiative(), it.id());
            if (it.open() && (how == null || how.fate() != ClosureOutcome.Fate.HANDED_OVER)) {
                // an event with check-ins or sales did take place
                execute(it.id(), !proof(it.id()).isEmpty(), eventTexts.text("encounter.ended-with-initiative"));
            }
        }
    }
}
