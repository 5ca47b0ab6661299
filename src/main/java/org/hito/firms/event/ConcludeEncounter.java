package org.hito.firms.event;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.question.FirmQuestions;
import org.hito.form.FieldError;
import org.hito.initiative.InitiativeClosed;
import org.hito.initiative.Settled;
import org.hito.initiative.SettledThings;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Records how a firm event went, or that it did not take place, and closes its open invitations. */
@Component
public class ConcludeEncounter {

    private final EncounterTable table;
    private final GuestTable guests;
    private final FirmQuestions questions;
    private final TellGuests tell;
    private final List<ProofOfEncounter> proofs;
    private final SettledThings settled;
    private final EncounterWords words;
    private final EncounterTrail trail;
    private final Processes processes;

    ConcludeEncounter(
            EncounterTable table,
            GuestTable guests,
            FirmQuestions questions,
            TellGuests tell,
            List<ProofOfEncounter> proofs,
            SettledThings settled,
            EncounterWords words,
            EncounterTrail trail,
            Processes processes) {
        this.table = table;
        this.guests = guests;
        this.questions = questions;
        this.tell = tell;
        this.proofs = proofs;
        this.settled = settled;
        this.words = words;
        this.trail = trail;
        this.processes = processes;
    }

    /** Rejects the answer "did not take place" if firms checked in or made sales there. The error names them. */
    public List<FieldError> notHeld(UUID encounter, String field) {
        String proof = proof(encounter);
        return proof.isEmpty()
                ? List.of()
                : List.of(new FieldError(field, "option", Map.of("kind", "took-place", "example", proof)));
    }

    /** Describes who checked in or made a sale; empty if nobody did. */
    String proof(UUID encounter) {
        return proofs.stream().flatMap(it -> it.of(encounter).stream()).collect(Collectors.joining(" "));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID encounter, boolean held, String summary) {
        Encounter it = table.lock(encounter);
        EncounterStatus status = held ? EncounterStatus.TOOK_PLACE : EncounterStatus.CALLED_OFF;
        table.conclude(encounter, status, summary.strip());
        if (held) {
            questions.dropped(encounter);
            guests.notSeen(encounter);
        } else {
            tell.calledOff(it, summary);
        }
        trail.concluded(it, status, summary.strip());
    }

    /**
     * Ends a closed initiative's open events, unless they were handed over. Runs before the initiative's questions to firms
     * are closed, so that guests are still notified.
     */
    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        for (Encounter it : table.of(event.initiative())) {
            processes.tell(EncounterModel.ENDED, EncounterModel.ID, it.id().toString(), Map.of());
            Settled how = settled.of(event.initiative(), it.id());
            if (it.open() && (how == null || how.fate() != Settled.Fate.HANDED_OVER)) {
                // an event with check-ins or sales did take place
                execute(it.id(), !proof(it.id()).isEmpty(), words.text("encounter.ended-with-initiative"));
            }
        }
    }
}
