package org.hito.firms.encounter;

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

/** Says how an encounter went, or that it did not take place: then nobody waits for an answer any more. */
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

    /** What is wrong with saying that it did not take place: whoever was seen there, or sold something, is named. */
    public List<FieldError> notHeld(UUID encounter, String field) {
        String proof = proof(encounter);
        return proof.isEmpty()
                ? List.of()
                : List.of(new FieldError(field, "option", Map.of("kind", "took-place", "example", proof)));
    }

    /** Who was seen there or sold something, in words; empty where nobody was. */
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
     * With its initiative ends what is ahead, unless somebody carries it on; whoever comes is told, before the questions of the
     * initiative end.
     */
    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        for (Encounter it : table.of(event.initiative())) {
            processes.tell(EncounterModel.ENDED, EncounterModel.ID, it.id().toString(), Map.of());
            Settled how = settled.of(event.initiative(), it.id());
            if (it.open() && (how == null || how.fate() != Settled.Fate.HANDED_OVER)) {
                // where firms were seen there, or sold something, it did take place
                execute(it.id(), !proof(it.id()).isEmpty(), words.text("encounter.ended-with-initiative"));
            }
        }
    }
}
